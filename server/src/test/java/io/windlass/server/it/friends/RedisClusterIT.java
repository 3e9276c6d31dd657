package io.windlass.server.it.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ranks and locations live in three real masters, while slots move and a master loses its data. */
@Tag("release")
class RedisClusterIT {
    private static final int BOARDS = 9;
    private static final String BEN = "friends:ben";

    private final List<Integer> ports = List.of(Launch.freePort(), Launch.freePort(), Launch.freePort());
    private final List<Integer> buses = List.of(Launch.freePort(), Launch.freePort(), Launch.freePort());
    private final List<Process> servers = new ArrayList<>();
    private int players;

    @TempDir
    private Path directory;

    @BeforeEach
    void formCluster() throws IOException {
        for (int i = 0; i < 3; i++) {
            start(i);
            send(i, "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            send(i, "CLUSTER ADDSLOTSRANGE " + 16_384 * i / 3 + " " + (16_384 * (i + 1) / 3 - 1));
            for (int other = 0; other < i; other++) {
                send(i, "CLUSTER MEET 127.0.0.1 " + ports.get(other) + " " + buses.get(other));
            }
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void ranksAndLocationsFollowTheirSlots() throws Exception {
        Launch launch = Launch.on(directory.resolve("node"))
                .with("redis.server=redis://127.0.0.1:" + ports.get(0))
                .with("friends.backend=redis");
        try (RunningServer node = launch.startReady()) {
            Client client = node.client();
            for (int board = 0; board < BOARDS; board++) {
                client.post("/v1/leaderboards", "{\"id\":\"b" + board + "\",\"backend\":\"redis\"}")
                        .expect(201);
            }
            play(client);
            for (int master = 0; master < 3; master++) {
                assertTrue(send(master, "KEYS *").contains("leaderboard:b"));
            }
            client.put("/v1/users/ann/friends/ben", "{}").expect(201);
            LivePhone ann = LivePhone.of(client, "ann");
            ann.moveTo(37.5, 127);
            // An earlier location of Ben would be a part of the snapshot.
            ann.expect("snapshot", "");
            hear(ann, 37.51);

            for (String key : List.of("leaderboard:b0:1", "leaderboard:b1:1", "friends:ann", BEN)) {
                reshard(key, () -> play(client));
                play(client);
            }
            hear(ann, 37.52);
            ann.moveTo(37.505, 127);
            Await.until(() -> send(owner("friends:ann"), "GET friends:ann").contains("37.505"));

            // The master with the position of the mirror stays, so that key alone would hide the loss.
            int lost = send(1, "KEYS *").contains("partition/") ? 2 : 1;
            assertTrue(send(lost, "KEYS *").contains("leaderboard:b"));
            servers.get(lost).destroyForcibly().waitFor();
            start(lost);
            play(client);
            hear(ann, 37.53);
        }
    }

    /** Adds a leader to each leaderboard, and finds all earlier players behind him. */
    private void play(Client client) {
        players++;
        for (int board = 0; board < BOARDS; board++) {
            String path = "/v1/leaderboards/b" + board;
            client.post(path + "/scores", "{\"user\":\"u%d\",\"score\":%d}".formatted(players, players))
                    .expect(200);
        }
        for (int board = 0; board < BOARDS; board++) {
            String path = "/v1/leaderboards/b" + board;
            Await.untilAsserted(() -> client.get(path + "/users/u1").expect(200).has("/rank", "" + players));
        }
    }

    private void hear(LivePhone ann, double latitude) throws Exception {
        String publish = "SPUBLISH " + BEN + " {\"latitude\":" + latitude + ",\"longitude\":127}";
        Await.until(() -> send(owner(BEN), publish).equals(":1"));
        assertEquals(latitude, ann.await("moved", "ben").get("latitude").asDouble());
    }

    /** Moves the slot of a key to the next master; the old one answers ASK during {@code halfway}. */
    private void reshard(String key, Runnable halfway) throws IOException {
        int from = owner(key);
        int to = (from + 1) % 3;
        String slot = "CLUSTER SETSLOT " + send(0, "CLUSTER KEYSLOT " + key).substring(1);
        assertEquals("+OK", send(to, slot + " IMPORTING " + id(from)));
        assertEquals("+OK", send(from, slot + " MIGRATING " + id(to)));
        send(from, "MIGRATE 127.0.0.1 " + ports.get(to) + " " + key + " 0 5000");
        halfway.run();
        for (int master : List.of(to, from, 3 - from - to)) {
            assertEquals("+OK", send(master, slot + " NODE " + id(to)));
        }
    }

    private String id(int master) throws IOException {
        return send(master, "CLUSTER MYID").substring("$40 ".length());
    }

    private int owner(String key) throws IOException {
        String reply = send(0, "EXISTS " + key);
        return reply.startsWith("-MOVED") ? ports.indexOf(Integer.valueOf(reply.replaceAll(".*:", ""))) : 0;
    }

    private void start(int master) throws IOException {
        servers.add(Redis.server(
                directory.resolve("redis" + master),
                ports.get(master),
                "--bind",
                "127.0.0.1",
                "--cluster-enabled",
                "yes",
                "--cluster-port",
                "" + buses.get(master)));
    }

    private String send(int master, String command) throws IOException {
        try (Redis redis = new Redis(ports.get(master))) {
            return redis.send(command);
        }
    }
}
