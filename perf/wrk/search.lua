-- Searches for the nearest 20 businesses within 500 m.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    return get(string.format("/v1/search/nearby?latitude=%.5f&longitude=%.5f&radius=500&limit=20",
        48.2 + math.random() * 0.04, 16.3 + math.random() * 0.025))
end
