package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.binary.BinaryMeters;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.listener.AnswerTimes;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.MessageType;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.console.LiveFigures;
import io.windlass.server.replica.PartitionMeters;
import io.windlass.server.replica.ReplicaStatus;
import io.windlass.server.systems.Features;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The console receives the values of the node's meters. */
class LiveFiguresTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    @Test
    void onlyMoneyThatHasMovedIsATransfer() {
        PartitionMeters first = meters(1);
        PartitionMeters second = meters(2);
        first.counted(type("Transferred"), 8_000);
        first.counted(type("TransferRefused"), 192);
        first.counted(type("AccountOpened"), 3);
        first.committed(2_000_000);
        second.counted(type("TransferNoted"), 5);
        succeeded(1).increment(8_000);
        succeeded(2).increment(5);
        second.committed(1_000_000);
        second.synced(700, 900_000);
        JsonObject one = partition(0, 2);
        assertEquals(8_000, one.getLong("transfers"));
        assertEquals(8_195, one.getLong("events"));
        assertEquals(1, one.getLong("frames"));
        assertEquals(2_000_000, one.getLong("frame_nanos"));
        JsonObject two = partition(1, 2);
        assertEquals(2, two.getLong("partition"));
        assertEquals(5, two.getLong("transfers"));
        assertEquals(700, two.getLong("bytes"));
        assertEquals(1, two.getLong("syncs"));
        assertEquals(900_000, two.getLong("sync_nanos"));
    }

    @Test
    void everyEventCountsForItsOwnSystem() {
        PartitionMeters meters = meters(1);
        Map<String, Long> expected = new TreeMap<>(Map.of("metrics", 0L));
        for (Feature<?> feature : Features.all()) {
            feature.events().forEach(type -> meters.counted(type.number(), 1));
            expected.merge(feature.access().system(), (long) feature.events().size(), Long::sum);
        }
        registry.counter("windlass_events", "partition", "1", "type", "OfNoSystem")
                .increment();
        JsonObject systems = told(1).getJsonObject("systems");
        expected.forEach((name, count) -> assertEquals(count, systems.getLong(name), name));
    }

    @Test
    void thePositionIsThatOfTheReplicaWhoeverDecides() {
        ReplicaStatus[] now = {ReplicaStatus.atStart(1)};
        meters(1).watch(() -> now[0]);
        now[0] = now[0].reached(0, 1_000_000, 7).following(Optional.of("2")).reached(4, 1_000_023, 8);
        JsonObject partition = partition(0, 1);
        assertEquals(1_000_023, partition.getLong("position"));
        assertEquals(0, partition.getLong("events"), "they are those of this run");
        assertEquals(4, registry.get("windlass_term").gauge().value());
        assertEquals(0, registry.get("windlass_leading").gauge().value());
        now[0] = now[0].leading("1");
        assertEquals(1, registry.get("windlass_leading").gauge().value());
    }

    @Test
    void eachPortHasItsOwnLatenciesOverAllThatItAnswers() {
        new BinaryMeters(registry);
        timer("windlass.binary.latency", "type", "TRANSFERS").record(Duration.ofMillis(7));
        timer("windlass.binary.latency", "type", "CALL").record(Duration.ofNanos(300_000));
        timer("windlass.http.latency", "endpoint", "POST /a").record(Duration.ofNanos(1_000));
        JsonObject http = port(0);
        assertEquals("http", http.getString("port"));
        assertEquals(1, http.getLong("answers"));
        assertEquals(1, within(http, 250));
        JsonObject binary = port(1);
        assertEquals("binary", binary.getString("port"));
        assertEquals(2, binary.getLong("answers"));
        assertEquals(0, within(binary, 250));
        assertEquals(1, within(binary, 5_000));
        assertEquals(2, within(binary, 10_000));
    }

    @Test
    void openConnectionsAreThoseOfThePort() {
        List<String> here = List.of("a", "b");
        registry.gauge("windlass.binary.connections", here, List::size);
        assertEquals(2, port(1).getLong("connections"));
        assertFalse(port(0).containsKey("connections"));
    }

    @Test
    void whatNoMeterCountsIsLeftOut() {
        assertEquals(Set.of("partition"), partition(0, 1).fieldNames());
        assertEquals(Set.of("port"), port(0).fieldNames());
        assertEquals(Set.of("port"), port(1).fieldNames());
        meters(1);
        assertTrue(partition(0, 1).containsKey("transfers"), "nothing yet is a figure");
        assertFalse(partition(1, 2).containsKey("transfers"));
    }

    private PartitionMeters meters(int partition) {
        return new PartitionMeters(registry, partition, Features.all());
    }

    private Counter succeeded(int partition) {
        return registry.get("windlass_business_events")
                .tags("partition", Integer.toString(partition), "type", "transfer.succeeded")
                .counter();
    }

    private static int type(String name) {
        return Features.all().stream()
                .flatMap(feature -> feature.events().stream())
                .filter(type -> type.name().equals(name))
                .map(MessageType::number)
                .collect(Collectors.toSet())
                .iterator()
                .next();
    }

    private Timer timer(String name, String tag, String value) {
        return AnswerTimes.timer(name).tag(tag, value).register(registry);
    }

    private JsonObject told(int partitions) {
        return new JsonObject(JsonWriter.write(
                new LiveFigures(registry, new PartitionGroup(GroupKind.MONEY, partitions)::numbers, Features.all())));
    }

    private JsonObject partition(int index, int partitions) {
        return told(partitions).getJsonArray("partitions").getJsonObject(index);
    }

    private JsonObject port(int index) {
        return told(1).getJsonArray("ports").getJsonObject(index);
    }

    private static long within(JsonObject port, long micros) {
        return port.getJsonArray("latencies").stream()
                .map(JsonObject.class::cast)
                .filter(bucket -> bucket.getLong("micros") == micros)
                .mapToLong(bucket -> bucket.getLong("count"))
                .sum();
    }
}
