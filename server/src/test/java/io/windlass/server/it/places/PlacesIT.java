package io.windlass.server.it.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Businesses are found where they are, whatever becomes of the nodes. */
class PlacesIT {
    private static final String SEARCH = "/v1/search/nearby?latitude=48.2&longitude=16.3&radius=20000&limit=30";
    private static final String IMPORTED = "/v1/search/within?bbox=9,9,11,11&category=pizza&name=inn&open_now=true";
    private static final int BUSINESSES = 60;

    @TempDir
    private Path directory;

    @Test
    void severalPartitionsFindTheSameBeforeAndAfterAKill() throws Exception {
        Launch launch = Launch.on(directory).with("groups.live.partitions=3");
        String before;
        try (RunningServer server = launch.asProcess().startReady()) {
            add(server.client());
            onlyTheCurrentTagAllowsAnEdit(server.client(), "/v1/businesses/b7");
            server.client()
                    .post(
                            "/v1/businesses/batch",
                            "{\"businesses\":[{\"name\":\"A\",\"latitude\":1,\"longitude\":1},"
                                    + "{\"business_id\":\"b\",\"name\":\"B\",\"latitude\":1,"
                                    + "\"longitude\":1}]}")
                    .expect(200)
                    .has("/results/0/business_id", "7b842e5f-b9f9-f420-4a1a-a49e5e771f6b")
                    .has("/results/1/business_id", "b");
            importedBusinessesComeAsGeoJson(server.client());
            before = server.client().get(SEARCH).expect(200).body();
            server.client().get(SEARCH).has("/total", Integer.toString(BUSINESSES - 1));
            server.kill();
        }
        try (RunningServer server = launch.startReady()) {
            assertEquals(before, server.client().get(SEARCH).expect(200).body());
            server.client().get(IMPORTED).has("/total", "1100").has("/businesses/0/phone", "+1");
            // A cursor carries the query after its key.
            String query = "[.]q--[^\"]*";
            assertEquals(
                    before.replaceAll(query, ""),
                    server.client().get(SEARCH + "&index=geohash").body().replaceAll(query, ""));
            server.client().get("/v1/businesses/b7").problem(404, "business-not-found", "not-executed", "never");
        }
    }

    @Test
    @Tag("release")
    @Tag("recovery")
    void everyNodeAnswersAndGoesOnWithoutTheLeader() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            add(cluster.client(2));
            String expected = search(cluster, 2);
            for (int node : cluster.nodes()) {
                assertEquals(expected, search(cluster, node));
            }
            int leader = cluster.leader();
            cluster.run("kill", Integer.toString(leader));
            List<Integer> left =
                    cluster.nodes().stream().filter(node -> node != leader).toList();
            assertEquals(expected, search(cluster, left.get(0)));
            cluster.client(left.get(1)).delete("/v1/businesses/b0").expect(200);
            String after = search(cluster, left.get(0));
            cluster.run("restart", Integer.toString(leader));
            assertEquals(after, search(cluster, leader));
        }
    }

    /** Ends with the business deleted. */
    private static void onlyTheCurrentTagAllowsAnEdit(Client client, String path) {
        String body = "{\"name\":\"A\",\"latitude\":1,\"longitude\":1,\"hours\":\"%s\",\"phone\":\"1\"}";
        String first = client.get(path).header("ETag");
        String second = client.put(ifMatch(path, first), body.formatted("24/7"))
                .expect(200)
                .header("ETag");

        String shown = client.get(path).body();
        client.put(path, shown).expect(200);
        client.post("/v1/businesses", shown).expect(200);
        client.put("/v1/businesses/other", shown).expect(400);
        assertEquals(second, client.get(path).header("ETag"));
        client.post(path, body.formatted("off"), "If-Match", first)
                .problem(412, "precondition-failed", "not-executed", "never");
        client.delete(ifMatch(path, first)).expect(412);
        client.delete(ifMatch(path, second)).expect(200);
    }

    private static String ifMatch(String path, String tag) {
        return path + "?if_match=" + tag.replace("\"", "%22");
    }

    /** They fill two pages, and their hours take the first search several rounds. */
    private void importedBusinessesComeAsGeoJson(Client client) throws IOException {
        List<String> rows = new ArrayList<>(List.of("id,name,lat,lon,categories,phone,hours"));
        for (int i = 0; i < 1_100; i++) {
            String hours = "24/7 open \"\"" + "always ".repeat(20) + i + "\"\"";
            rows.add("i%d,Inn,10.%04d,10,bar;pizza,+1,\"%s\"".formatted(i, i, hours));
        }
        rows.add("i0,Other,10,10,,,");
        Path file = Files.write(Files.createTempFile(directory, "inns", ".csv"), rows);

        VerbRun run = VerbRun.of("import", "--target", client.base().getAuthority(), file.toString())
                .refused(1, "refused a part");

        assertTrue(run.errors().startsWith("line 1102: shares the id i0 with line 2"), run::errors);
        client.startGet(IMPORTED, "Accept", "application/geo+json")
                .join()
                .has("/type", "FeatureCollection")
                .has("/features/1099/geometry/coordinates/0", "10")
                .has("/features/1099/properties/categories/1", "pizza");
        client.startGet("/v1/search/nearest?latitude=9&longitude=10", "Accept", "application/geo+json")
                .join()
                .has("/features/0/id", "i0");
    }

    private static void add(Client client) {
        for (int i = 0; i < BUSINESSES; i++) {
            String body = "{\"name\":\"Café %d\",\"latitude\":48.%d,\"longitude\":16.3}".formatted(i, 200 + i);
            client.put("/v1/businesses/b" + i, body).expect(201);
        }
    }

    private static String search(Cluster cluster, int node) throws IOException {
        return cluster.client(node)
                .get(SEARCH + "&consistency=strong")
                .expect(200)
                .body();
    }
}
