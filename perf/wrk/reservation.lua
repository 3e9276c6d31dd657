-- Drafts of one room, for one of the next 300 nights.
dofile((debug.getinfo(1).source:sub(2):gsub("[^/]*$", "common.lua", 1)))

function request()
    local day = os.time() + math.random(2, 301) * 86400
    return post("/v1/reservations/draft", '{"hotel_id":"wrk","room_type":"double","check_in":"'
        .. os.date("!%F", day) .. '","check_out":"' .. os.date("!%F", day + 86400)
        .. '","guest":{"name":"Ann Lee"}}')
end
