-- Locations of users with two friends each.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    return post("/v1/locations", string.format('{"locations":[{"user":"wrk-%d","latitude":%.5f,"longitude":127}]}',
        math.random(1, count), 37.5 + math.random() / 100))
end
