-- Pushes of one sample in the text format of Prometheus.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    return post("/metrics/job/wrk/instance/" .. math.random(1, count),
        "wrk_value " .. math.random(1, 1000) .. "\n", "text/plain")
end
