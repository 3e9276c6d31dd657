-- Single messages of 100 bytes with a key.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    return post("/v1/topics/wrk/messages",
        '{"messages":[{"key":"' .. math.random(1, count) .. '","value":"' .. string.rep("x", 100) .. '"}]}')
end
