package io.windlass.server.production;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/**
 * The main flow of each system over HTTP. A run names all it creates after its {@code id}, and may
 * be repeated from its beginning after any failure: it then has its effect once.
 */
public enum MainFlow {
    /** Accounts of one partition, which is all that format 1 serves. */
    WALLET(1) {
        @Override
        public void run(Client http, String id) {
            ok(put(http, "/v1/accounts/" + id + ":bank", AFFINE, "external"));
            ok(put(http, "/v1/accounts/" + id + ":ann", AFFINE, "customer"));
            ok(http.post(TRANSFERS, Bodies.transfer(id + ":bank", id + ":ann", "25.00", id)));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/accounts/" + id + ":ann").has("/posted", "25.00");
            read(http, "/v1/accounts/" + id + ":bank").has("/posted", "-25.00");
        }
    },
    /** Money that passes through accounts of several partitions, and a hold. */
    WALLET_ACROSS_PARTITIONS(2) {
        @Override
        public void run(Client http, String id) {
            fund(http, id + "-0", "9.00");
            for (int i = 1; i <= HOPS; i++) {
                ok(http.put("/v1/accounts/" + id + "-" + i, Bodies.account("customer")));
                String from = id + "-" + (i - 1);
                ok(http.post(TRANSFERS, Bodies.transfer(from, id + "-" + i, "9.00", id)));
            }
            ok(http.post("/v1/holds", Bodies.transfer(id + "-" + HOPS, id + "-0", "4.00", id)));
        }

        @Override
        public void verify(Client http, String id) {
            for (int i = 0; i < HOPS; i++) {
                read(http, "/v1/accounts/" + id + "-" + i).has("/posted", "0.00");
            }
            read(http, "/v1/accounts/" + id + "-" + HOPS).has("/posted", "9.00").has("/held", "4.00");
        }
    },
    /** A buyer pays by card on the provider's page, and the seller is credited. */
    PAYMENT(2) {
        @Override
        public void run(Client http, String id) {
            ok(put(http, "/v1/sellers/" + id, "{'name':'Books','currency':'USD'}"));
            String payment = "{'payment_id':'%1$s','buyer':'%1$s','return_url':'https://shop.example/',"
                    + "'orders':[{'order_id':'%1$s','seller_id':'%1$s','amount':'30.00',"
                    + "'currency':'USD'}]}";
            URI page = URI.create(ok(post(http, "/v1/payments", payment, id)).at("/checkout_url"));
            Client buyer = http.withKey("");
            ok(buyer.send("POST", page.getPath(), FORM, "card_number=4242424242424242"));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/payments/" + id).has("/status", "SUCCEEDED");
            read(http, "/v1/sellers/" + id + "/balance").has("/pending", "30.00");
        }
    },
    /** A guest reserves three nights and pays from the wallet. */
    HOTEL(2) {
        @Override
        public void run(Client http, String id) {
            String hotel = "/v1/hotels/" + id;
            ok(put(http, hotel, "{'name':'Quay','currency':'USD','time_zone':'Europe/Lisbon'}"));
            String rooms = "{'name':'Double','rooms':5,'guests':2,'rate':'20.00'}";
            ok(put(http, hotel + "/room-types/double", rooms));
            fund(http, id + "-guest", "100.00");
            String draft = json(
                    "{'hotel_id':'%s','room_type':'double','check_in':'%s',"
                            + "'check_out':'%s','guest':{'name':'Ann Lee'}}",
                    id, ARRIVAL, ARRIVAL.plusDays(3));
            Got drafted = ok(http.post("/v1/reservations/draft", draft, "Idempotency-Key", id));
            String paying = "{'reservation_id':'%s','account_id':'%s-guest'}";
            ok(post(http, "/v1/reservations", paying, drafted.at("/reservation_id"), id));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/hotels/" + id + "/reservations?date=" + ARRIVAL)
                    .has("/reservations/0/status", "PAID")
                    .has("/reservations/1/status", "");
            read(http, "/v1/accounts/" + id + "-guest").has("/posted", "40.00");
        }
    },
    /** A hotel with a tax is renamed, and its guest stays longer. */
    HOTEL_CHANGE(3) {
        @Override
        public void run(Client http, String id) {
            String hotel = "/v1/hotels/" + id + "-inn";
            ok(put(http, hotel, "{'name':'Inn','currency':'USD'}"));
            ok(put(http, hotel + "?if_match=*", "{'name':'Old Inn','currency':'USD'}"));
            ok(put(http, hotel + "/room-types/a", "{'name':'A','rooms':5,'guests':2,'rate':'20'}"));
            ok(put(http, hotel + "/taxes", "{'taxes':[{'name':'VAT','percent':10}]}"));
            fund(http, id + "-bo", "100.00");
            String draft = "{'hotel_id':'%s-inn','room_type':'a','check_in':'%s','check_out':'%s',"
                    + "'guest':{'name':'Bo','email':'%1$s@a.org'},"
                    + "'idempotency_key':'%1$s-inn'}";
            String stay = ok(post(http, "/v1/reservations/draft", draft, id, ARRIVAL, ARRIVAL.plusDays(1)))
                    .at("/reservation_id");
            ok(post(http, "/v1/reservations", "{'reservation_id':'%s','account_id':'%s-bo'}", stay, id));
            String change = "{'change_id':'%s','check_out':'%s','account_id':'%1$s-bo'}";
            ok(post(http, "/v1/reservations/" + stay + "/change", change, id, ARRIVAL.plusDays(3)));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/hotels?prefix=" + id + "-inn").has("/hotels/0/name", "Old Inn");
            read(http, "/v1/reservations?email=" + id + "@a.org")
                    .has("/reservations/0/total", "66.00")
                    .has("/reservations/1/total", "");
            read(http, "/v1/accounts/" + id + "-bo").has("/posted", "34.00");
            String hotel = "/v1/hotels/" + id + "-inn";
            String tag = URLEncoder.encode(read(http, hotel).header("ETag"), StandardCharsets.UTF_8);
            String same = "{'name':'Old Inn','currency':'USD'}";
            ok(put(http, hotel + "?if_match=" + tag, same));
            put(http, hotel + "?if_match=other", same).expect(412);
        }
    },
    LEADERBOARD(1) {
        @Override
        public void run(Client http, String id) {
            ok(post(http, "/v1/leaderboards", "{'id':'%s'}", id));
            String scores = "/v1/leaderboards/" + id + "/scores";
            ok(post(http, scores, "{'user':'ann','delta':5,'event_id':'e1'}"));
            ok(post(http, scores, "{'user':'ben','delta':7,'event_id':'e2'}"));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/leaderboards/" + id + "/users/ann")
                    .has("/score", "5")
                    .has("/rank", "2");
        }
    },
    /** Locations are not logged, so each check reports them anew. */
    FRIENDS(2) {
        @Override
        public void run(Client http, String id) {
            ok(put(http, "/v1/users/" + id + "-ann", "{'name':'Ann'}"));
            ok(put(http, "/v1/users/" + id + "-ann/friends/" + id + "-ben", "{}"));
        }

        @Override
        public void verify(Client http, String id) {
            String friends = "/v1/users/" + id + "-ann/friends";
            read(http, friends).has("/friendships/0/friend_id", id + "-ben");
            String both = "{'locations':[{'user':'%1$s-ann','latitude':37.5,'longitude':127},"
                    + "{'user':'%1$s-ben','latitude':37.51,'longitude':127}]}";
            ok(post(http, "/v1/locations", both, id));
            ok(http.get(friends + "/nearby")).has("/friends/0/distance_m", "1112.3");
        }
    },
    PLACES(2) {
        @Override
        public void run(Client http, String id) {
            String cafe = "{'name':'Central','category':'%s','latitude':48.21,'longitude':16.37}";
            ok(put(http, "/v1/businesses/" + id, cafe, id));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/search/nearby?latitude=48.2&longitude=16.37&radius=2000&category=" + id)
                    .has("/total", "1")
                    .has("/businesses/0/business_id", id);
        }
    },
    /** A message is sent, and a consumer group commits the offset behind it. */
    QUEUE(2) {
        @Override
        public void run(Client http, String id) {
            ok(put(http, "/v1/topics/" + id, "{'partitions':1}"));
            String message = "{'messages':[{'value':'paid','message_id':'m1'}]}";
            ok(post(http, "/v1/topics/" + id + "/messages", message));
            String offset = "{'offsets':[{'topic':'%s','partition':0,'offset':1}]}";
            ok(post(http, "/v1/groups/" + id + "/offsets", offset, id));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/topics/" + id + "/partitions/0/messages?offset=0")
                    .has("/messages/0/value", "paid")
                    .has("/messages/1/value", "");
            read(http, "/v1/groups/" + id).has("/partitions/0/committed", "1");
        }
    },
    /** A recording rule makes samples, and an alerting rule fires on them. */
    METRICS(2) {
        @Override
        public void run(Client http, String id) {
            String rules = "{'name':'%1$s','interval':'2s','rules':["
                    + "{'record':'disk_used','expr':'vector(95)','labels':{'host':'%1$s'}},"
                    + "{'alert':'Full','expr':'disk_used{host=`%1$s`} > 90'}]}";
            ok(put(http, "/v1/alert-rules/" + id, rules, id));
        }

        @Override
        public void verify(Client http, String id) {
            String query = URLEncoder.encode("disk_used{host='" + id + "'}", StandardCharsets.UTF_8);
            ok(http.get("/api/v1/query?query=" + query)).has("/data/result/0/value/1", "95");
            List<JsonNode> labels = ok(http.get("/api/v2/alerts")).json().findValues("labels");
            assertTrue(
                    labels.stream()
                            .anyMatch(alert -> alert.path("host").asText().equals(id)),
                    labels::toString);
        }
    },
    /** Subscribes to an event that never happens, so that nothing is sent anywhere. */
    WEBHOOKS(2) {
        @Override
        public void run(Client http, String id) {
            String hook = "{'url':'%s/unused','events':['nothing.ever']}";
            ok(put(http, "/v1/webhooks/" + id, hook, http.base()));
        }

        @Override
        public void verify(Client http, String id) {
            read(http, "/v1/webhooks/" + id).has("/events/0", "nothing.ever");
        }
    };

    private static final String TRANSFERS = "/v1/transfers";
    private static final String AFFINE = "{'currency':'USD','kind':'%s','affinity':true}";
    private static final String FORM = "application/x-www-form-urlencoded";

    @SuppressWarnings("TimeInStaticInitializer") // A flow must find its stay after midnight too.
    private static final LocalDate ARRIVAL = LocalDate.now(ZoneOffset.UTC).plusDays(30);

    private static final int HOPS = 4;

    private final int format;

    MainFlow(int format) {
        this.format = format;
    }

    /** The first format whose release serves this flow. */
    public int format() {
        return format;
    }

    /** Sends the flow's writes; throws {@link Refused} at the first one that is not accepted. */
    public abstract void run(Client http, String id);

    /** Fails unless the node shows the effect of one run. Parts of it follow the last answer. */
    public abstract void verify(Client http, String id);

    /** Runs the flow, and repeats it as a client should until it has an outcome. */
    public void runToEnd(Client http, String id) {
        Await.until(
                () -> {
                    try {
                        run(http, id);
                        return "";
                    } catch (Refused refused) {
                        if (!refused.isRetryable()) {
                            throw refused;
                        }
                        return refused.getMessage();
                    }
                },
                String::isEmpty);
    }

    /** Waits until the node shows the effect of one run. */
    public void awaitEffect(Client http, String id) {
        Await.untilAsserted(() -> verify(http, id));
    }

    /** A request of a flow was not accepted, or its outcome is still open. */
    public static final class Refused extends AssertionError {
        private final int status;

        Refused(Got answer) {
            super(answer.status() + " " + answer.body());
            this.status = answer.status();
        }

        public int status() {
            return status;
        }

        /** Whether the same request may be accepted later. */
        public boolean isRetryable() {
            return status == 202 || status == 503 || status == 504;
        }
    }

    private static void fund(Client http, String account, String amount) {
        ok(http.put("/v1/accounts/" + account, Bodies.account("customer")));
        ok(http.put("/v1/accounts/bank", Bodies.account("external")));
        ok(http.post(TRANSFERS, Bodies.transfer("bank", account, amount, account)));
    }

    private static Got read(Client http, String path) {
        return ok(http.get(path + (path.contains("?") ? "&" : "?") + "consistency=strong"));
    }

    private static Got put(Client http, String path, String template, Object... values) {
        return http.put(path, json(template, values));
    }

    private static Got post(Client http, String path, String template, Object... values) {
        return http.post(path, json(template, values));
    }

    /** JSON from a template with single quotes. */
    private static String json(String template, Object... values) {
        return template.replace('\'', '"').formatted(values);
    }

    private static Got ok(Got answer) {
        if (answer.status() >= 400 || answer.status() == 202) {
            throw new Refused(answer);
        }
        return answer;
    }
}
