package io.windlass.server.simulation.queue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.feature.contract.NoTables;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.spi.queue.Unpacker;
import io.windlass.server.simulation.harness.Call;
import io.windlass.server.simulation.harness.Caller;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Faults;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Neighbours;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Result;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.Crossings;
import io.windlass.server.simulation.wallet.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One run of one seed with producers of messages, who send again what was not acknowledged, under
 * the accidents of {@link Faults}. In the end each message is where its producer was told, none is
 * there twice, and those of a producer are in their order. In a third of the seeds a busy topic
 * with a short retention shares the log, so that the messages move to kept files. In half of the
 * seeds a {@link TransactionalWriter} shares it too.
 */
final class QueueSimulation {
    private static final int LANES = 3;
    private static final int PRODUCERS = 4;
    private static final int AT_ONCE_MAX = 3;
    private static final long PAGE = 7;
    private static final int CLICKS = 150;
    private static final long PATIENCE_NANOS = 120 * Scheduler.SECOND;

    /** Room for the messages of one request. */
    private static final int FRAME_BYTES_MIN = 8 << 10;

    private final Scheduler scheduler = new Scheduler();
    private final Trace trace = new Trace(scheduler);
    private final Chance chance;
    private final Drawn drawn;
    private final QueueFeature queue = new QueueFeature(Unpacker.NONE);
    private final NodeUnderTest node;
    private final Faults faults;

    /** The positions of acknowledged messages, by their text. */
    private final Map<String, String> acknowledged = new TreeMap<>();

    private final Map<String, String> found = new TreeMap<>();
    private int producing = PRODUCERS;
    private int busy;

    private QueueSimulation(long seed) {
        this.chance = new Chance(seed);
        this.drawn = drawn(chance);
        this.node = new NodeUnderTest(
                scheduler,
                chance.fork(),
                drawn,
                Neighbours.NONE,
                new Lent(List.of(new WalletFeature(), queue)),
                List.of(new Ledger(1, new SharedChanges(), new Crossings())),
                trace);
        this.faults = new Faults(scheduler, chance.fork(), drawn, node, trace);
    }

    /** The group of the queue has one partition. */
    private static Drawn drawn(Chance chance) {
        Drawn drawn = Drawn.of(chance.fork());
        while (drawn.partitions() > 1 || drawn.first().log().frameBytesMax() < FRAME_BYTES_MIN) {
            drawn = Drawn.of(chance.fork());
        }
        return drawn.ending();
    }

    private record Lent(List<Feature<?>> features) implements Lending {
        /** Gives the partition its timers and its jobs. */
        @Override
        public boolean hasOrders() {
            return true;
        }
    }

    /** Runs a seed, and returns its failure if it has one. */
    static Optional<String> run(long seed) {
        QueueSimulation run = new QueueSimulation(seed);
        try {
            run.live();
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            return Optional.of(new Result.Circumstances(run.drawn, run.faults.happened(), run.trace)
                    .report(
                            "--seed " + seed,
                            "mvn -Pfast test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=QueueMutantsTest -Dseed="
                                    + seed,
                            e));
        }
    }

    private void live() {
        // A node takes what follows on its failure with it when it boots.
        faults.begin();
        node.boot();
        call("PUT /v1/topics/{topic}", fields("partitions", (long) LANES), made -> {});
        until("the topic is not made", () -> busy == 0);
        for (int i = 0; i < PRODUCERS; i++) {
            send("p" + i, 0);
        }
        for (int lane = 0; lane < LANES; lane++) {
            follow(lane, 0);
        }
        if (drawn.limits().state().keptNanos() != Limits.State.FOR_EVER) {
            Map<String, Object> clicks = Map.of("topic", "clicks", "retention_bytes", 1L);
            call("PUT /v1/topics/{topic}", clicks, made -> click(CLICKS));
        }
        Optional<TransactionalWriter> writer = chance.between(0, 1) == 0 ? Optional.of(writer()) : Optional.empty();
        writer.ifPresent(TransactionalWriter::begin);
        until("a producer still waits", () -> faults.areOver() && producing + busy == 0);
        faults.end();
        node.end(true);
        scheduler.after(Scheduler.SECOND, node::boot);
        until("the node does not come back", node::isReady);
        for (int lane = 0; lane < LANES; lane++) {
            read(lane, 0, new TreeMap<>());
        }
        writer.ifPresent(one -> readState(0, new TreeMap<>(), one::check));
        until("a partition is not read", () -> busy == 0);
        acknowledged.forEach((value, place) -> Violation.unless(
                place.equals(found.get(value)), () -> "lost: " + value + " is not at " + place + ": " + found));
    }

    private TransactionalWriter writer() {
        return new TransactionalWriter(
                queue.broker(new NoTables()),
                chance.fork(),
                (plan, then) -> {
                    busy++;
                    new Caller(scheduler, chance, node, drawn.partitions()).run(queue, plan, answer -> {
                        busy--;
                        then.accept(answer);
                    });
                },
                task -> {
                    busy++;
                    scheduler.after(chance.nanos(drawn.faultNanos() / 15), () -> {
                        busy--;
                        task.run();
                    });
                });
    }

    /** Reads the compacted topic into {@code values}, in one page after the other. */
    private void readState(long offset, Map<String, String> values, Consumer<Map<String, String>> then) {
        Map<String, Object> wanted =
                Map.of("topic", TransactionalWriter.TOPIC, "partition", "0", "offset", Long.toString(offset));
        call("GET /v1/topics/{topic}/partitions/{partition}/messages", wanted, page -> {
            list(page, "messages")
                    .forEach(message -> values.compute(
                            (String) message.get("key"),
                            (key, old) -> message.get("value") instanceof String value ? value : null));
            long next = number(page, "next_offset");
            if (next > offset) {
                readState(next, values, then);
            } else {
                then.accept(values);
            }
        });
    }

    private void until(String late, BooleanSupplier isDone) {
        long end = Math.max(scheduler.now(), faults.last()) + PATIENCE_NANOS;
        while (!isDone.getAsBoolean()) {
            scheduler.step();
            Violation.unless(scheduler.now() < end, () -> "liveness: " + late);
        }
    }

    /** Sends the next messages of a producer, and goes on when they are acknowledged. */
    private void send(String producer, int first) {
        if (first >= drawn.callsPerClient()) {
            producing--;
            return;
        }
        List<String> values = new ArrayList<>();
        List<Map<String, Object>> messages = new ArrayList<>();
        for (int i = chance.between(1, AT_ONCE_MAX); i > 0; i--) {
            String value = producer + " " + (first + values.size());
            values.add(value);
            messages.add(Map.of("key", producer, "value", value, "message_id", value));
        }
        call("POST /v1/topics/{topic}/messages", fields("messages", messages), answer -> {
            List<Map<String, Object>> results = list(answer, "results");
            for (int i = 0; i < values.size(); i++) {
                Map<String, Object> place = results.get(i);
                acknowledged.put(values.get(i), place.get("partition") + ":" + place.get("offset"));
            }
            scheduler.after(chance.nanos(drawn.thinkNanos()), () -> send(producer, first + values.size()));
        });
    }

    /** Fills the log with messages that expire at once, for as long as there are accidents. */
    private void click(int left) {
        if (left > 0) {
            String value = "x".repeat(Math.min(4_000, drawn.first().log().frameBytesMax() / 4));
            Map<String, Object> fields = Map.of("topic", "clicks", "messages", List.of(Map.of("value", value)));
            call("POST /v1/topics/{topic}/messages", fields, sent -> {
                busy++;
                scheduler.after(drawn.faultNanos() / CLICKS, () -> {
                    busy--;
                    click(left - 1);
                });
            });
        }
    }

    /** Reads a partition while messages come. */
    private void follow(int lane, long offset) {
        if (producing > 0) {
            page(lane, offset, page -> follow(lane, number(page, "next_offset")));
        }
    }

    /**
     * Reads a partition to its end; {@code next} has the number that each producer goes on with.
     */
    private void read(int lane, long offset, Map<String, Integer> next) {
        page(lane, offset, page -> {
            list(page, "messages").forEach(message -> look(lane, message, next));
            long behind = number(page, "next_offset");
            if (behind < number(page, "end_offset")) {
                read(lane, behind, next);
            }
        });
    }

    private void page(int lane, long offset, Consumer<Map<String, Object>> then) {
        Map<String, Object> wanted = fields("partition", Integer.toString(lane));
        wanted.put("offset", Long.toString(offset));
        wanted.put("limit", Long.toString(PAGE));
        call("GET /v1/topics/{topic}/partitions/{partition}/messages", wanted, then);
    }

    private void look(int lane, Map<String, Object> message, Map<String, Integer> next) {
        String value = (String) message.get("value");
        String before = found.put(value, lane + ":" + message.get("offset"));
        Violation.unless(before == null, () -> "doubled: " + value + " is at " + before + " too");
        String[] words = value.split(" ", 2);
        int number = Integer.parseInt(words[1]);
        int expected = next.getOrDefault(words[0], 0);
        Violation.unless(number == expected, () -> "order: " + value + " instead of " + expected);
        next.put(words[0], number + 1);
    }

    private static long number(Map<String, Object> members, String name) {
        return ((Number) members.get(name)).longValue();
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> list(Map<String, Object> members, String name) {
        return (List<Map<String, Object>>) members.get(name);
    }

    private static Map<String, Object> fields(String name, Object value) {
        return new TreeMap<>(Map.of("topic", "orders", name, value));
    }

    private void call(String endpoint, Map<String, Object> fields, Consumer<Map<String, Object>> then) {
        busy++;
        new Caller(scheduler, chance, node, drawn.partitions()).ask(queue, new Call(endpoint, fields), answer -> {
            busy--;
            trace.add(endpoint + " " + fields.values() + " " + answer.getClass());
            Violation.unless(answer instanceof Answer.Accepted, () -> "refused: " + answer);
            then.accept(Members.of(((Answer.Accepted) answer).document()));
        });
    }
}
