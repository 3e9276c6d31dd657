package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.alerting.notify.NotificationMeters;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The largest alert name is refused first, and the others page. */
class AlertMemoryTest {
    private static final String CONFIG = """
            route: {receiver: team, group_by: [%s], group_wait: 0s}
            receivers: [{name: team, webhook_configs: [{url: 'http://127.0.0.1:9/'}]}]
            """;

    private final PartMemory memory = PartMemory.alone("alerts", 2 << 20);
    private Watched watched = new Watched(memory);

    private List<String> post(String name, int count) {
        return watched.post(Json.write(IntStream.range(0, count)
                .mapToObj(host -> Map.of("labels", Map.of("alertname", name, "host", "h" + host)))
                .toList()));
    }

    private long paged(String name) {
        return watched.webhooks().stream()
                .flatMap(post -> post.body().path("alerts").findValuesAsText("alertname").stream())
                .filter(name::equals)
                .count();
    }

    @Test
    void noisyRulesAreToldSoAndAllDeadHostsArePaged() {
        watched.config(CONFIG.formatted("alertname"));
        List<String> noisy = IntStream.range(0, 4)
                .mapToObj("{alert: Noisy%d, expr: disk, for: 1h}"::formatted)
                .toList();
        watched.rules("{interval: 1s, rules: [" + String.join(",", noisy) + ", {alert: Down, expr: up == 0}]}");
        IntStream.range(0, 2_000).forEach(host -> watched.set(1, "__name__", "disk", "host", "h" + host));
        watched.pass(4);
        IntStream.range(0, 10).forEach(host -> watched.set(0, "__name__", "up", "host", "h" + host));
        watched.pass(1);

        assertEquals(10, paged("Down"));
        assertEquals(4, watched.errors().size());
        for (String error : watched.errors()) {
            assertTrue(error.matches(".*alert \"Noisy.*aggregate or narrow its rule.*"), error);
        }
        assertEquals(1.0, (double) memory.used() / memory.limit(), 0.125);

        watched.rules("{interval: 1s, rules: [{alert: Down, expr: up == 0}]}");
        watched.pass(1);
        assertTrue(memory.used() < 30_000, memory.used() + " bytes");
    }

    @Test
    void aStormOfPostedAlertsAndTheirGroupsLeavesRoomForAnotherName() {
        watched.config(CONFIG.formatted("'...'"));
        assertTrue(post("Noisy", 2_000).get(0).contains("alert \"Noisy\""));
        watched.pass(3);
        assertEquals(List.of(), post("Noisy", 500));
        assertEquals(List.of(), post("Down", 5));
        watched.pass(1);

        assertEquals(5, paged("Down"));
        assertTrue(paged("Noisy") >= 100);
        assertTrue(paged("Noisy") < Collections.frequency(watched.states(), "Noisy FIRING"));
    }

    @Test
    void aStormAtTheCapOfItsTenantLeavesRoomForAnotherName() {
        MemoryPool node = new MemoryPool("data", 100 << 20, tenant -> 1);
        watched = new Watched(new PartMemory(new MemoryPool("alerts", 100 << 20), node));
        assertTrue(post("Noisy", 2_000).get(0).contains("memory.tenants"));
        assertEquals(List.of(), post("Down", 50));
    }

    @Test
    void theEventsOfAStormDoNotDelayThoseOfAnotherName() {
        post("Noisy", 800);
        watched.pass(1);
        AlertState board = watched.board();
        List.copyOf(board.alerts.values()).forEach(alert -> board.note(alert.announced(false)));
        List<Runnable> answers = new ArrayList<>();
        Announcements announcements = new Announcements(
                0,
                (call, onResult) -> answers.add(() -> onResult.accept(CallResult.of(200, JsonMembers.NONE))),
                new NotificationMeters());
        announcements.run(board, Map.of());
        post("Down", 1);
        for (int round = 0; round < 2; round++) {
            answers.forEach(Runnable::run);
            answers.clear();
            announcements.run(board, Map.of());
        }
        assertTrue(board.alerts.values().stream().anyMatch(one -> one.name().equals("Down") && one.isAnnounced()));
    }

    @Test
    void namesShareTheNumberOfAlertsByTheSameRule() {
        NameCounts counts = new NameCounts("alerts", 9_000);
        int[] admitted = new int[20];
        for (int name = 0; name < admitted.length; name++) {
            while (counts.refusal("n" + name).isEmpty()) {
                counts.add("n" + name, 1);
                admitted[name]++;
            }
        }
        assertEquals(List.of(8_000, 888, 100), List.of(admitted[0], admitted[1], admitted[10]));
        assertEquals(10_125, IntStream.of(admitted).sum());
    }

    @Test
    void expiredSilencesLeaveAtOnceWhenTheMemoryIsFull() {
        String start = Silence.time(watched.now());
        var matchers = List.of(new Silence.Condition("host", "a", false, true));
        Silence silence = new Silence("s", matchers, start, Silence.time(watched.now() + 2_000), start, "ann", "why");
        watched.put(Kind.SILENCE, "s", Json.write(silence));
        watched.pass(5);
        assertEquals(1, watched.board().silences.size());

        memory.hold(memory.free());
        watched.pass(1);
        assertEquals(Map.of(), watched.board().silences);
    }
}
