-- Batches of transfers between accounts that perf/wrk/run opens and funds beforehand. BATCH=64 is their size.
-- wrk -t1 -c64 -d10s -s perf/wrk/batch.lua http://127.0.0.1:8080 -- [accounts]
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

local size = tonumber(os.getenv("BATCH") or 64)

function request()
    local transfers = {}
    for i = 1, size do
        local from = math.random(1, count)
        transfers[i] = '{"from_account":"wrk-' .. from .. '","to_account":"wrk-' .. from % count + 1
            .. '","amount":"0.01","currency":"USD","transaction_id":"' .. id() .. '"}'
    end
    return post("/v1/transfers/batch", '{"transfers":[' .. table.concat(transfers, ",") .. "]}")
end

-- A batch is answered with 200 whatever its items got.
function response(status, _, body)
    if status == 200 and body:find('"code"', 1, true) then
        io.stderr:write("an item was refused: " .. body:match('"code":"([^"]*)"') .. "\n")
        os.exit(1)
    end
end
