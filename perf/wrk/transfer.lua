-- Single transfers between accounts that perf/wrk/run opens and funds beforehand.
-- wrk -t1 -c64 -d10s -s perf/wrk/transfer.lua http://127.0.0.1:8080 -- [accounts]
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    local from = math.random(1, count)
    local to = from % count + 1
    return post("/v1/wallet/balance-transfer", '{"from_account":"wrk-' .. from .. '","to_account":"wrk-' .. to
        .. '","amount":"0.01","currency":"USD","transaction_id":"' .. id() .. '"}')
end
