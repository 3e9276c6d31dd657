-- Shared functions of the scripts of perf/wrk/run. Their one argument is the number of accounts, users or series.
count = 1000
local headers = { ["Content-Type"] = "application/json" }
local key = os.getenv("WINDLASS_KEY")
headers["Authorization"] = key and "Bearer " .. key

function init(args)
    count = tonumber(args[1]) or count
    math.randomseed(os.time() + tonumber(tostring({}):sub(8)))
end

-- A random UUID of version 4.
function id()
    local function hex(digits)
        return string.format("%0" .. digits .. "x", math.random(0, 16 ^ digits - 1))
    end
    return hex(4) .. hex(4) .. "-" .. hex(4) .. "-4" .. hex(3) .. "-a" .. hex(3) .. "-"
        .. hex(6) .. hex(6)
end

function get(path)
    return wrk.format("GET", path, headers)
end

function post(path, body, type)
    headers["Content-Type"] = type or "application/json"
    return wrk.format("POST", path, headers, body)
end

-- wrk itself exits with 0 whatever the answers were.
function done(summary)
    local errors = summary.errors
    local unanswered = errors.connect + errors.read + errors.write + errors.timeout
    if summary.requests == 0 or errors.status + unanswered > 0 then
        io.stderr:write(string.format("%d requests were answered, %d of them with a refusal; %d got no answer\n",
            summary.requests, errors.status, unanswered))
        os.exit(1)
    end
end
