-- Changes of scores, each with an id; the answer has the rank.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    return post("/v1/leaderboards/wrk/scores",
        '{"user":"wrk-' .. math.random(1, count) .. '","delta":7,"event_id":"' .. id() .. '"}')
end
