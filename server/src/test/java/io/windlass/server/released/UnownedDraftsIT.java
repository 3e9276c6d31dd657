package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.BackupProcess;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The setting {@code hotel.pay.unowned}: what it allows, and for which data it is on. */
class UnownedDraftsIT {
    private static final String SETTING = "hotel.pay.unowned";
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());
    private static final String KEYS = "http.keys="
            + OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                    .orElseThrow()
                    .line();

    @TempDir
    private Path directory;

    @Test
    void aTokenPaysADraftWithoutAUserAndDoesNothingElse() throws IOException {
        try (LocalNode node = new LocalNode(directory, List.of(KEYS, SETTING + "=on"))) {
            Client hotel = openHotel(node.client());
            Client ann = token(hotel, "ann");
            String id = draft(hotel, "");
            String path = "/v1/reservations/" + id;

            payFromAccount(ann, id).expect(403);
            String page = pay(ann, id).expect(202).at("/checkout_url");
            pay(ann, id).has("/checkout_url", page);
            token(hotel, "eve")
                    .post(
                            "/v1/reservations",
                            "{\"reservation_id\":\"" + id + "\",\"return_url\":\"https://eve.example/\"}")
                    .expect(409)
                    .has("/code", "payment-pending");
            ann.get(path).expect(404);
            ann.get(path + "/live").expect(404);
            ann.post(path + "/cancel", "{}").expect(404);
            assertFalse(ann.get("/v1/reservations").expect(200).body().contains(id));
            assertFalse(hotel.get(path).has("/status", "PENDING").json().has("user"));

            pay(ann, draft(hotel, "\"user\":\"ann\",")).expect(202);
            String ofBen = draft(hotel, "\"user\":\"ben\",");
            pay(ann, ofBen).expect(404);
            hotel.post("/v1/users/ben/erase-guest", "{}").expect(200);
            pay(ann, ofBen).expect(404);

            hotel.put("/v1/accounts/firm", "{\"currency\":\"USD\",\"kind\":\"external\"}");
            String ofFirm = draft(hotel, "");
            payFromAccount(hotel, ofFirm).has("/status", "PAID");
            pay(ann, ofFirm).expect(404);
        }
    }

    @Test
    void itIsOffForNewDataAndDataOfTheSecondRelease() throws IOException {
        for (Path data : List.of(directory.resolve("new"), unpack(2, "old"))) {
            assertFalse(isOnAfterAStart(data, "auto"));
            assertFalse(isOnAfterAStart(data, "auto"));
        }
    }

    @Test
    void itStaysOnForDataOfTheThirdReleaseUnlessItIsSetOff() throws Exception {
        Path data = unpack(3, "old");
        assertFalse(isOnAfterAStart(data, "off"));
        try (RunningServer server = Launch.on(data).with(KEYS).startReady()) {
            assertTrue(isOn(server.client()));
            server.terminate();
            assertTrue(server.stderr().contains("set " + SETTING + "=off"), server::stderr);
        }
        Path backup = directory.resolve("backup");
        BackupProcess.copy(data, backup).done();
        assertTrue(isOnAfterAStart(backup, "auto"));
    }

    @Test
    void nodesThatJoinWithEmptyDisksAgree() throws IOException {
        unpack(3, "1");
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, KEYS, "groups.money.partitions=3")) {
            for (int node = 1; node <= 3; node++) {
                Client client = nodes.client(node);
                Await.untilAsserted(() -> assertTrue(isOn(client)));
            }
        }
    }

    @Test
    @Tag("release")
    @Tag("upgrades")
    void itIsOffOnceTheFourthReleaseHasRun() throws Exception {
        Path data = unpack(3, "old");
        RunningServer fourth = Launch.on(data).from(Release.FORMAT_4.checkout()).startReady();
        assertEquals(0, fourth.terminate(), fourth::stderr);
        Path backup = directory.resolve("backup");
        BackupProcess.copy(data, backup).done();
        assertFalse(isOnAfterAStart(data, "auto"));
        assertFalse(isOnAfterAStart(backup, "auto"));
    }

    private Path unpack(int format, String name) throws IOException {
        Path data = Files.createDirectory(directory.resolve(name));
        Path zip = Project.root().resolve("server/src/test/resources/released/format-" + format + ".zip");
        Commands.run(data, ShortLived.jdk("jar", List.of("xf", zip.toString())).toArray(String[]::new));
        return data;
    }

    private static boolean isOnAfterAStart(Path data, String value) throws IOException {
        try (LocalNode node = new LocalNode(data, List.of(KEYS, SETTING + "=" + value))) {
            return isOn(node.client());
        }
    }

    private static boolean isOn(Client node) {
        Client hotel = openHotel(node);
        Got paid = pay(token(hotel, "ann"), draft(hotel, ""));
        assertTrue(paid.status() == 202 || paid.status() == 404, paid::body);
        return paid.status() == 202;
    }

    private static Client openHotel(Client node) {
        Client hotel = new Client(node.base(), node.http(), OWNER.text());
        hotel.put("/v1/hotels/quay", "{\"name\":\"Quay\",\"currency\":\"USD\"}");
        hotel.put("/v1/hotels/quay/room-types/twin", "{\"name\":\"Twin\",\"rooms\":99,\"guests\":2,\"rate\":\"80\"}");
        return hotel;
    }

    private static Client token(Client hotel, String user) {
        return new Client(
                hotel.base(),
                hotel.http(),
                hotel.post("/v1/tokens?user=" + user, "").expect(201).at("/token"));
    }

    private static String draft(Client hotel, String members) {
        LocalDate night = LocalDate.now(ZoneOffset.UTC).plusYears(1);
        String body = """
                {%s"hotel_id":"quay","room_type":"twin","check_in":"%s","check_out":"%s",
                 "guest":{"name":"Guest"}}""".formatted(members, night, night.plusDays(1));
        return hotel.post("/v1/reservations/draft", body).expect(201).at("/reservation_id");
    }

    private static Got pay(Client payer, String id) {
        return payer.post(
                "/v1/reservations", "{\"reservation_id\":\"" + id + "\",\"return_url\":\"https://quay.example/\"}");
    }

    private static Got payFromAccount(Client payer, String id) {
        return payer.post("/v1/reservations", "{\"reservation_id\":\"" + id + "\",\"account_id\":\"firm\"}");
    }
}
