package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Got;
import java.util.HashMap;
import java.util.Map;

/** Each customer books a stay between the next two business days, at a rate that rises every month. */
final class HotelDepartment implements Department {
    private static final String AGENCY = "agency";
    private static final int ROOMS = 1_000;

    /** The outcome of a booking. */
    private enum Course {
        STAYS,
        STAYS_BY_CARD,
        NO_SHOW,
        HOTEL_CANCELS,
        NEVER_PAYS;

        static Course of(int customer) {
            return values()[customer % values().length];
        }
    }

    private record Booked(String id, long total) {}

    private final PatientClient api;
    private final WebhookDepartment webhooks;
    private final Map<Integer, Booked> bookings = new HashMap<>();
    private final Map<String, String> statuses = new HashMap<>();
    private long paidByAgency;
    private long paidByCard;

    HotelDepartment(PatientClient api, WebhookDepartment webhooks) {
        this.api = api;
        this.webhooks = webhooks;
    }

    @Override
    public void open() {
        api.put(
                "/v1/hotels/quay",
                "{'name':'Quay','currency':'USD','time_zone':'Europe/Lisbon','overbooking_percent':0}");
        api.put("/v1/accounts/" + AGENCY, "{'currency':'USD','overdraft_limit':'100000000.00'}");
    }

    @Override
    public void work(BusinessDay day) {
        if (day.beginsMonth()) {
            api.put(
                    "/v1/hotels/quay/room-types/double",
                    "{'name':'Double','rooms':%d,'guests':2,'rate':'%s'}",
                    ROOMS,
                    Cents.text(rate(day)));
        }
        day.joining().forEach(customer -> book(customer, day));
        day.plus(-1).joining().forEach(this::arrive);
        for (int customer : day.plus(-2).joining()) {
            String id = bookings.remove(customer).id();
            if ("CHECKED_IN".equals(statuses.get(id))) {
                change(id, "check-out", "{}", "CHECKED_OUT");
                webhooks.expect("reservation.checked_out", id);
            }
        }
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        findings.compare(
                "reservations",
                Findings.counts(statuses.entrySet().stream().map(one -> one.getKey() + " " + one.getValue())),
                Findings.counts(api.list("/v1/reservations", "reservations").stream()
                        .map(one -> one.path("reservation_id").asText() + " "
                                + one.path("status").asText())));
        JsonNode seller = api.read("/v1/sellers/hotel:quay/balance").json();
        findings.compare(
                "hotel's money",
                Map.of("paid", paidByAgency, "received", paidByAgency, "cards", paidByCard),
                Map.of(
                        "paid",
                        -posted(AGENCY),
                        "received",
                        posted("hotel:quay"),
                        "cards",
                        Cents.of(seller, "pending") + Cents.of(seller, "payable")));
        Got tonight = api.read("/v1/hotels/quay/availability?from=" + day.date() + "&to="
                + day.date().plusDays(1));
        findings.compare(
                "taken rooms",
                Map.of(
                        "tonight",
                        statuses.values().stream().filter("CHECKED_IN"::equals).count()),
                Map.of(
                        "tonight",
                        ROOMS - tonight.json().at("/room_types/0/rooms_left").asLong()));
    }

    private void book(int customer, BusinessDay day) {
        String id = api.post(
                        "/v1/reservations/draft",
                        "{'hotel_id':'quay','room_type':'double','check_in':'%s','check_out':'%s','user':'u%d',"
                                + "'guest':{'name':'Guest %3$d'},'hold_seconds':3600,'idempotency_key':'stay-%3$d'}",
                        day.plus(1).date(),
                        day.plus(2).date(),
                        customer)
                .at("/reservation_id");
        long total = rate(day) * day.stride();
        bookings.put(customer, new Booked(id, total));
        Course course = Course.of(customer);
        statuses.put(id, course == Course.NEVER_PAYS ? "DRAFT" : "PAID");
        if (course == Course.STAYS_BY_CARD) {
            Got page = api.post("/v1/reservations", "{'reservation_id':'%s','return_url':'https://quay.example/'}", id);
            api.post("/sandbox/payments/" + page.at("/payment_id") + "/pay", "{'card':'pays'}");
            Await.until(() -> api.read("/v1/reservations/" + id).at("/status"), "PAID"::equals);
            paidByCard += total;
        } else if (course != Course.NEVER_PAYS) {
            api.post("/v1/reservations", "{'reservation_id':'%s','account_id':'%s'}", id, AGENCY);
            paidByAgency += total;
        }
    }

    private void arrive(int customer) {
        Booked booked = bookings.get(customer);
        switch (Course.of(customer)) {
            case STAYS, STAYS_BY_CARD -> change(booked.id(), "check-in", "{}", "CHECKED_IN");
            case NO_SHOW -> change(booked.id(), "no-show", "{}", "NO_SHOW");
            case NEVER_PAYS -> statuses.remove(booked.id());
            case HOTEL_CANCELS -> {
                change(booked.id(), "cancel", "{'by':'hotel'}", "CANCELLED");
                paidByAgency -= booked.total();
            }
        }
    }

    private void change(String id, String verb, String body, String status) {
        api.post("/v1/reservations/" + id + "/" + verb, body);
        statuses.put(id, status);
    }

    private long posted(String account) {
        return Cents.of(api.read("/v1/accounts/" + account).json(), "posted");
    }

    private static long rate(BusinessDay day) {
        return 100L * (80 + day.month());
    }
}
