-- Opens payments of one order, which nobody pays.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    local payment = id()
    return post("/v1/payments", '{"payment_id":"' .. payment .. '","buyer":"wrk-' .. math.random(1, count)
        .. '","return_url":"https://shop.example/thanks","orders":[{"order_id":"' .. payment
        .. '","seller_id":"wrk","amount":"1","currency":"USD"}]}')
end
