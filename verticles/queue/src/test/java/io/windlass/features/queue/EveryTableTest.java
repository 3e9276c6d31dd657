package io.windlass.features.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.queue.batch.Batches;
import io.windlass.features.queue.legacy.Format4Member;
import io.windlass.features.queue.outbox.AtomicSend;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.ConfigureTopic;
import io.windlass.features.queue.topics.RetainedEvents;
import io.windlass.features.queue.topics.Send;
import io.windlass.features.queue.topics.SkipOffsets;
import io.windlass.features.queue.topics.TopicChange;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.contract.DueWork;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.Unpacker;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.RowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each table of the queue names the step that empties it. The test fills them all, and takes these steps. */
class EveryTableTest {
    private static final Broker.NamedPartition STATE = new Broker.NamedPartition("state", 0);

    /** These have a few rows for each log, whatever clients do. The next parcel of a log removes its old serials. */
    private static final String BOUNDED = "queue-counters outbox-targets inbox-sources inbox-serials";

    private final KafkaUser user = new KafkaUser(Unpacker.NONE, 2);
    private final Set<String> named = new TreeSet<>();

    @Test
    void everyTableIsFilledAndEmptied() {
        fillTopics();
        fillGroups();
        var session = fillTransactions();
        interrupt(
                "outbox-parcels",
                logs -> new AtomicSend(logs, 2, List.of(parcel(0), parcel(1)), results -> Plan.OK).begin());
        empties("outbox-parcels outbox-pieces", () -> settle(Duration.ofSeconds(6)));
        Topic.Id jobs = new Topic.Id(0, "jobs");
        var grow = new TopicChange(jobs, TopicCatalog.Mode.PUT, Optional.of(3), Optional.empty(), List.of());
        user.queue.submit(new Verb.Intent<>(jobs.route(), new ConfigureTopic(grow, 2)));
        empties("topic-changes", () -> settle(Duration.ZERO));
        empties(
                "open-transactions staged-offsets offset-committers",
                () -> user.queue.run(user.broker.transactions().abort(0, session.producer(), session.epoch())));
        user.queue.submit(new Verb.Intent<>(jobs.route(), new SkipOffsets(1, jobs)));
        empties("group-members roster-entries", () -> settle(Duration.ofMinutes(1)));
        empties("enlistments queue-producers", () -> runShortOfMemory(Duration.ofSeconds(11)));
        // The abort has given the id a further session, so it stays as long as a reused one.
        empties("transactional-ids", () -> runShortOfMemory(Duration.ofSeconds(301)));
        empties("reader-groups group-progress open-keys polled-lanes key-backlogs open-messages dead-letters", () -> {
            call("DELETE /v1/groups/{group}", "group", "workers");
            settle(Duration.ZERO);
        });
        empties(
                "pages stored-indexes large-batches topics topic-configs topic-shares lanes purges compactions"
                        + " newest-timestamps older-timestamps id-windows sent-ids delayed-messages offset-gaps"
                        + " lane-epochs",
                () -> {
                    List.of("jobs", "state").forEach(topic -> user.queue.run(user.broker.removeTopic(0, topic)));
                    settle(Duration.ZERO);
                });
        // Used ids move to files, which go with the scopes that no topic looks up.
        user.queue
                .partitions()
                .forEach(log -> assertEquals(
                        Map.of("used-message-ids", Set.of()),
                        RetainedEvents.in(log.tables().cut()).scopes()));

        Set<String> left = new TreeSet<>(List.of((BOUNDED + " used-message-ids").split(" ")));
        assertEquals(left, filled());
        named.addAll(left);
        assertEquals(new TreeSet<>(Topics.TABLES.stream().map(RowType::name).toList()), named);
    }

    private void fillTopics() {
        user.put("state", 1, "cleanup.policy", "compact,delete", "max.message.bytes", "2000000");
        IntStream.range(0, 300).forEach(i -> user.produce(STATE, KafkaUser.batch(List.of("k=" + i))));
        user.pass(Duration.ofMinutes(1));
        user.queue.partitions().forEach(log -> new DueWork<>(log).runJob());
        user.produce(STATE, KafkaUser.batch(List.of("k=" + "x".repeat(1_500_000))));
        call("PUT /v1/topics/{topic}", "topic", "jobs", "partitions", 2L, "max_deliveries", 1L);
        send(Map.of("key", "purged"));
        call("DELETE /v1/topics/{topic}/messages", "topic", "jobs");
        send(Map.of("message_id", "later", "deliver_at", "2100-01-01T00:00:00Z"));
    }

    private void fillGroups() {
        for (String key : List.of("dead", "open")) {
            settle(Duration.ofMinutes(5));
            send(Map.of("key", key, "message_id", key));
            poll("jobs");
        }
        IntStream.range(0, 40).forEach(i -> send(Map.of("key", "open")));
        poll("jobs");
        assertInstanceOf(Answer.Accepted.class, user.queue.call(Format4Member.POLL, pollOf("state")));
    }

    private void poll(String topic) {
        call("POST /v1/groups/{group}/poll", pollOf(topic));
    }

    private static Object[] pollOf(String topic) {
        return new Object[] {"group", "workers", "member", "m", "topics", List.of(topic), "share", "keys"};
    }

    private TransactionCoordinator.Transactor fillTransactions() {
        var session = user.init("job", 900_000);
        user.queue.run(user.broker
                .transactions()
                .stage(
                        session,
                        new ReaderGroups.MemberId(new ReaderGroups.GroupId(0, "workers"), "", -1),
                        List.of(new ReaderGroups.Committed(STATE, 1, ""))));
        user.produce(STATE, Batches.transactional(KafkaUser.batch(List.of("k=1")), session.producer(), 0, 0));
        return session;
    }

    /** Runs a plan until a table has rows, as a node does that stops there. */
    private void interrupt(String table, Plan<Topics> plan) {
        var step = plan.begin(2);
        while (!filled().contains(table)) {
            step = Plans.next(step, user.queue);
        }
    }

    private void empties(String tables, Runnable step) {
        List<String> names = List.of(tables.split(" "));
        assertEquals(names, names.stream().filter(filled()::contains).toList());
        step.run();
        assertEquals(List.of(), names.stream().filter(filled()::contains).toList());
        named.addAll(names);
    }

    private Set<String> filled() {
        Set<String> names = new TreeSet<>();
        for (LiveRun<Topics> log : user.queue.partitions()) {
            Cut cut = log.tables().cut();
            Topics.TABLES.forEach(table -> cut.forEach(table, row -> names.add(table.name())));
            cut.release();
        }
        return names;
    }

    private void runShortOfMemory(Duration later) {
        for (LiveRun<Topics> log : user.queue.partitions()) {
            List<Command<Topics>> due = new ArrayList<>();
            log.ask((rows, now) -> Lookup.done(
                    due::addAll,
                    OptionalParts.evictions(
                            user.queue.feature(),
                            rows,
                            Deadlines.at(now.timeNanos() + later.toNanos()),
                            tenant -> true)));
            due.forEach(log::submit);
            log.commitAll();
        }
    }

    /** Lets time pass, and runs the timers and errands of the leaders. */
    private void settle(Duration time) {
        user.pass(time);
        IntStream.range(0, 4).forEach(turn -> user.pass(Duration.ZERO));
        List<Errand<Topics>> errands = new ArrayList<>();
        user.queue
                .partitions()
                .forEach(log -> log.ask((rows, now) ->
                        Lookup.done(errands::addAll, OptionalParts.errands(user.queue.feature(), rows))));
        for (Errand<Topics> errand : errands) {
            user.queue.submit(new Verb.Intent<>(errand.to(), errand.command()));
            user.queue.submit(new Verb.Intent<>(errand.from(), errand.then()));
        }
    }

    private void send(Map<String, Object> message) {
        call("POST /v1/topics/{topic}/messages", "topic", "jobs", "messages", List.of(message));
    }

    private void call(String endpoint, Object... fields) {
        assertInstanceOf(Answer.Accepted.class, user.queue.call(endpoint, fields), endpoint);
    }

    private Map.Entry<Integer, Send> parcel(int partition) {
        Topic.Id jobs = new Topic.Id(0, "jobs");
        var part = new Send.Part(partition, Optional.empty(), 0, List.of(partition), Batches.of(1, 1, 0));
        return Map.entry(jobs.route().shifted(partition).partition(2).orElseThrow(), new Send(jobs, List.of(part)));
    }
}
