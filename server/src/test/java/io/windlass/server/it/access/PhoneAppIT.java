package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.friends.LivePhone;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole app whose phones have only their users' tokens. Its server sets the rules, the scores and the ratings. */
@Tag("platform")
@Tag("friends")
@Tag("places")
class PhoneAppIT {
    private static final String ADD = "POST /v1/businesses";
    private static final String PLACE = "{'name':'Cafe','latitude':1,'longitude':1}";
    private static final String RATED = "{'name':'Rated','latitude':1,'longitude':1,'metadata':{'rating':'%d'}}";

    private KeyedNode node;
    private Client server;
    private Client ann;
    private Client ben;
    private Client cy;
    private String cafe;
    private String bar;

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aPhoneNeedsOnlyItsUsersToken(int partitions, @TempDir Path data) throws Exception {
        try (KeyedNode started = new KeyedNode(data, launch -> launch.with("groups.live.partitions=" + partitions))) {
            node = started;
            server = node.key(2, "read", "write", "operate");
            ann = signUp("ann", "Ann");
            ben = signUp("id:ben", "Ben");
            cy = signUp("cy", "Cy");
            LivePhone socket = LivePhone.of(ben, "id:ben");
            inviteAndAccept(socket);
            shareForAWhile(socket);
            block();
            rankAmongFriends();
            keepABusiness();
            addTooManyBusinesses();
            signOutAndIn();
            exportAndErase();
            goOnAfterASplit(socket, 2 * partitions);
        }
    }

    private Client signUp(String user, String name) {
        Client phone = node.token(server, "user=" + user);
        send(phone, "PUT /v1/users/" + user, "{'name':'" + name + "','metadata':{'mail':'private'}}", 201);
        return phone;
    }

    private void inviteAndAccept(LivePhone bens) throws InterruptedException {
        LivePhone anns = LivePhone.of(ann, "ann");
        anns.moveTo(1, 1);
        anns.await("snapshot", "");
        ben.get("/v1/users/ann").expect(403);
        ben.get("/v1/users/nobody").expect(403);

        send(ann, "POST /v1/users/ann/friends/id:ben/invite", "{'precision':'off'}", 200);

        bens.await("invited", "ann");
        LivePhone.of(ben, "id:ben").await("invited", "ann");
        assertEquals(List.of("Ann"), names(ben, "id:ben/friends"));
        assertEquals(List.of(), names(ann, "ann/friends"));
        ann.get("/v1/users/id:ben").expect(403);

        send(ben, "POST /v1/users/id:ben/friends/ann/accept", "{}", 200);

        anns.await("accepted", "id:ben");
        assertEquals(List.of("Ben"), names(ann, "ann/friends"));
        ann.get("/v1/users/id:ben").has("/name", "Ben").has("/metadata/mail", "");
        ben.get("/v1/users/id:ben").has("/metadata/mail", "private");
        List.of("friends", "locations", "export")
                .forEach(part -> ann.get("/v1/users/id:ben/" + part).expect(403));
    }

    private void shareForAWhile(LivePhone bens) throws InterruptedException {
        String share = "POST /v1/users/ann/friends/id:ben/share";
        bens.moveTo(1, 1);
        bens.await("snapshot", "");
        send(ann, share, "{'precision':'exact','expires_at':'2100-01-01T00:00:00Z'}", 200);
        bens.await("moved", "ann");

        send(ann, share, "{'expires_at':'2020-01-01T00:00:00Z'}", 200);

        bens.await("left", "ann");
        Await.untilAsserted(() -> ann.get("/v1/users/ann/friends/id:ben").has("/precision", "off"));
        ben.get("/v1/users/id:ben/friends/ann").has("/state", "friends").has("/expires_at", "null");
        ann.get("/v1/users/ann/friends/nearby").has("/friends/0/user", "id:ben");
    }

    private void block() {
        send(cy, "POST /v1/users/cy/friends/ann/invite", "{}", 200);
        send(ann, "POST /v1/users/ann/friends/cy/accept", "{}", 200);
        cy.get("/v1/users/ann").expect(200);

        send(ann, "POST /v1/users/ann/friends/cy/block", "{}", 200);
        ann.delete("/v1/users/ann/friends/cy").expect(200);

        cy.get("/v1/users/ann").expect(403);
        send(cy, "POST /v1/users/cy/friends/ann/invite", "{}", 409);
        assertEquals(List.of(), names(ann, "ann/friends?state=blocked"));
    }

    private void rankAmongFriends() {
        send(server, "POST /v1/leaderboards", "{'id':'laps'}", 201);
        for (String user : List.of("ann", "id:ben", "cy")) {
            send(
                    server,
                    "POST /v1/leaderboards/laps/scores",
                    "{'user':'%s','score':%d}".formatted(user, user.length()),
                    200);
        }

        assertEquals(
                List.of("id:ben", "ann"),
                ann.get("/v1/leaderboards/laps/users/ann/friends").json().findValuesAsText("user"));
    }

    private void keepABusiness() {
        send(ann, ADD, PLACE, 403);
        send(ann, "PUT /v1/places/settings", "{'businesses_per_user':2}", 403);
        send(server, "PUT /v1/places/settings", "{'businesses_per_user':2}", 200);
        send(node.token(node.owner(), "user=ann"), ADD, PLACE, 403);
        send(ann, ADD, RATED.formatted(5), 403);
        send(ann, "PUT /v1/businesses/osm-1", PLACE, 403);
        send(ann, ADD, PLACE.replace("{", "{'business_id':'osm-1',"), 403);
        String id = send(ann, ADD, PLACE, 201).at("/business_id");
        cafe = "/v1/businesses/" + id;
        send(ann, ADD, PLACE, 200).has("/business_id", id);
        send(server, ADD, PLACE, 201);
        send(server, "PUT " + cafe, RATED.formatted(2), 200);

        send(ann, "PUT " + cafe, RATED.formatted(5), 403);
        send(ann, "PUT " + cafe, ann.get(cafe).body(), 200);
        send(ann, "PUT " + cafe, RATED.formatted(5).replace("rating", "Review_Count"), 403);
        send(ann, "PUT " + cafe, RATED.formatted(5).replace("rating", "tables"), 200)
                .has("/metadata/tables", "5");
        send(ann, "PUT " + cafe, PLACE, 200).has("/name", "Cafe").has("/metadata/rating", "2");
        send(ben, "PUT " + cafe, PLACE, 403);
        send(ben, "POST " + cafe, PLACE, 403);
        send(ben, "POST /v1/businesses", PLACE.replace("{", "{'business_id':'" + id + "',"), 403);
        send(ben, "POST /v1/businesses/batch", "{'businesses':[" + PLACE + "]}", 403);
        ben.delete(cafe).expect(403);
        ann.delete(cafe + "?if_match=old").expect(412);
        ann.delete(cafe).expect(200);
        ann.delete(cafe).expect(404);
    }

    private void addTooManyBusinesses() {
        send(ann, ADD, PLACE, 201);
        bar = "/v1/businesses/"
                + send(ann, ADD, PLACE.replace("Cafe", "Bar"), 201).at("/business_id");
        send(server, "PUT " + bar, RATED.formatted(1), 200);
        send(ann, ADD, PLACE.replace("Cafe", "Inn"), 422).has("/code", "too-many-businesses");

        ExecutorService threads = Executors.newCachedThreadPool();
        List<CompletableFuture<Got>> atOnce = IntStream.range(0, 16)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> cy.post(
                                "/v1/businesses", PLACE.replace("Cafe", "C" + i).replace('\'', '"')),
                        threads))
                .toList();
        threads.shutdown();
        long added =
                atOnce.stream().filter(answer -> answer.join().status() == 201).count();
        assertTrue(added <= 2, added + " were added");
        assertEquals(
                added,
                cy.get("/v1/users/cy/businesses").json().get("businesses").size());
    }

    private void signOutAndIn() {
        send(ann, "POST /v1/users/ann/sign-out", "{}", 200);
        ann.get("/v1/users/ann").expect(401);
        ann = node.token(server, "user=ann");
        ann.get("/v1/users/ann").expect(200);
    }

    private void exportAndErase() {
        List<String> own = List.of("private", "id:ben", "\"cy\"", "laps", "business_id", "Point");
        assertEquals(
                own,
                own.stream()
                        .filter(EndUserIT.export(ann, "/v1/users/ann")::contains)
                        .toList());
        send(server, "POST /v1/users/ann/rate", "{'rate':500}", 200);
        send(ben, "POST /v1/users/ann/erase", "{}", 403);
        send(node.token(server, "user=ann&scope=read"), "POST /v1/users/ann/erase", "{}", 403);

        send(ann, "POST /v1/users/ann/erase", "{}", 200);

        ann.get("/v1/users/ann").expect(401);
        assertEquals(
                List.of(),
                own.stream()
                        .filter(EndUserIT.export(server, "/v1/users/ann")::contains)
                        .toList());
        ben.get(cafe).expect(404);
        ben.get(bar).expect(404);
        server.get("/v1/users/ann/access").has("/rate", "500");
    }

    private void goOnAfterASplit(LivePhone bens, int partitions) throws InterruptedException {
        String inn = send(ben, ADD, PLACE.replace("Cafe", "Inn"), 201).at("/business_id");
        send(ben, ADD, PLACE.replace("Cafe", "Bar"), 201);

        node.owner()
                .post("/v1/cluster/partitions", "{\"group\":\"live\",\"count\":" + partitions + "}")
                .has("/group", "live");
        Await.until(() -> server.get("/v1/info").body().contains("\"live\",\"partitions\":" + partitions));

        Await.untilAsserted(() -> send(ben, ADD, PLACE, 422));
        ben.delete("/v1/businesses/" + inn).expect(200);
        send(ben, ADD, PLACE, 201);
        send(cy, "POST /v1/users/cy/friends/id:ben/invite", "{}", 200);
        bens.await("invited", "cy");
        assertEquals(List.of("Cy"), names(ben, "id:ben/friends"));
    }

    private static List<String> names(Client phone, String list) {
        return phone.get("/v1/users/" + list).expect(200).json().findValuesAsText("name");
    }

    private static Got send(Client client, String route, String body, int status) {
        String[] words = route.split(" ", 2);
        return client.send(words[0], words[1], "application/json", body.replace('\'', '"'))
                .expect(status);
    }
}
