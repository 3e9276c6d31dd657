package io.windlass.kernel.feature.contract;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.FastReplayFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.table.SavedTables;
import io.windlass.kernel.table.Tables;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The contract of every feature, checked with random requests.
 *
 * <ul>
 *   <li>messages survive encoding and decoding, and their numbers are unique
 *   <li>reads change nothing
 *   <li>a delete is admitted when there is no room for other commands
 *   <li>an accepted answer has a kind and the members that its endpoint declares
 *   <li>a logged event's cause, decided again on the rows before it, has the same outcome
 *   <li>an id has one outcome, and a repeated request gets exactly the first answer
 *   <li>replay of the log gives the rows of the live run, whose commits lagged behind its decisions
 *   <li>a watcher receives every change once
 *   <li>a command of the Redis protocol accepts its examples
 *   <li>requests of the Kafka protocol obey the same contract
 *   <li>a packed command has the same outcome as the command object, see {@link PackedContract}
 *   <li>events applied straight from their bytes lead to the same rows
 *   <li>the rows of an event can be prefetched before the events ahead of it are applied
 *   <li>a row that has left memory is found as before, and every id is recalled, however old
 *   <li>saved rows load as they were, and the log after them leads to the same rows
 * </ul>
 */
public final class FeatureContract {
    private static final int DAY_STEPS = 20;
    private static final long DAY_NANOS = 86_400_000_000_000L;

    private FeatureContract() {}

    /** Checks that each message number of these features belongs to one message and one name. */
    public static void checkNumbers(List<? extends Feature<?>> features) {
        Set<Integer> numbers = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Feature<?> feature : features) {
            Stream.<MessageType<?>>concat(feature.commands().stream(), feature.events().stream())
                    .filter(type -> type.version() == 1)
                    .forEach(type -> {
                        assertTrue(numbers.add(type.number()), () -> "twice: " + type);
                        assertTrue(names.add(type.name()), () -> "twice: " + type);
                        assertTrue(type.number() >= 1 && type.number() <= 0xFFFF, () -> "out of range: " + type);
                    });
        }
    }

    /**
     * Checks that endpoint numbers are unique, and that each endpoint's field names are unique
     * across path, query and body.
     */
    public static void checkEndpoints(List<? extends Feature<?>> features) {
        Set<Integer> numbers = new HashSet<>();
        for (Feature<?> feature : features) {
            for (Endpoint<?> endpoint : feature.endpoints()) {
                assertTrue(endpoint.number() > 0 && numbers.add(endpoint.number()), () -> "twice or none: " + endpoint);
                Set<String> names = new HashSet<>();
                endpoint.fields().forEach(f -> assertTrue(names.add(f.name()), () -> "twice: " + f));
            }
        }
    }

    /** Checks that every field accepts its own example. */
    public static void checkExamples(Feature<?> feature) {
        RequestGenerator generator = new RequestGenerator(feature, 1);
        for (Endpoint<?> endpoint : feature.endpoints()) {
            generator.raw(endpoint);
            for (Field<?> field : endpoint.fields()) {
                boolean text = "string".equals(Members.of(field.type().schema()).get("type"))
                        || field.place() != Field.Place.BODY;
                assertTrue(
                        !text || field.read(field.example()) instanceof Read.Good<?>,
                        () -> field.name() + " refuses its own example");
            }
        }
    }

    /** Runs {@code steps} random requests; returns the run with everything committed. */
    public static <S> LiveRun<S> check(Feature<S> feature, long seed, int steps) {
        return check(feature, ".*", seed, steps);
    }

    /** Like the other {@code check}, with requests only to the endpoints whose path matches {@code paths}. */
    public static <S> LiveRun<S> check(Feature<S> feature, String paths, long seed, int steps) {
        List<Endpoint<S>> endpoints = feature.endpoints().stream()
                .filter(one -> Conformance.route(one).matches("\\w+ (" + paths + ")"))
                .toList();
        Random random = new Random(seed);
        RequestGenerator generator = new RequestGenerator(feature, seed);
        LiveRun<S> live = new LiveRun<>(feature);
        PackedContract<S> packed = new PackedContract<>(feature, live, generator, seed);
        for (int i = 0; i < steps; i++) {
            packed.step();
            Endpoint<S> endpoint = endpoints.get(random.nextInt(endpoints.size()));
            if (endpoint.verb() instanceof Verb.Single<S>) {
                call(live, generator, endpoint).ifPresent(answer -> {
                    JsonText.of(answer);
                    learn(generator, endpoint, Conformance.checked(endpoint, answer));
                });
            }
            if (endpoint.verb() instanceof Verb.Watch<S> watch) {
                WatchContract.step(live, generator, endpoint, watch);
            }
            RespContract.step(feature, live, random);
            BrokerContract.step(feature, live, random);
            if (i % DAY_STEPS == 0) {
                live.pass(DAY_NANOS);
            }
            move(live, random);
        }
        live.commitAll();
        checkReplay(feature, live, random.nextInt(live.log().size() + 1));
        return live;
    }

    /**
     * Runs a feature twice through the same random requests, once with nearly all rows of ageing
     * tables in files; returns the number of files.
     */
    public static <S> int checkAgeing(Feature<S> feature, long seed, int steps) {
        return checkAgeing(feature, feature.endpoints(), seed, steps);
    }

    /** The same with a list in which an endpoint may stand several times. */
    public static <S> int checkAgeing(Feature<S> feature, List<Endpoint<S>> endpoints, long seed, int steps) {
        LiveRun<S> young = new LiveRun<>(feature);
        LiveRun<S> old = new LiveRun<>(feature, true, LiveRun.PARTITION);
        RequestGenerator ofYoung = new RequestGenerator(feature, seed);
        RequestGenerator ofOld = new RequestGenerator(feature, seed);
        Random random = new Random(seed);
        for (int i = 0; i < steps; i++) {
            Endpoint<S> endpoint = endpoints.get(random.nextInt(endpoints.size()));
            if (endpoint.verb() instanceof Verb.Single<S>) {
                Optional<String> expected = call(young, ofYoung, endpoint).map(JsonText::of);
                assertEquals(expected, call(old, ofOld, endpoint).map(JsonText::of));
            }
            long dice = random.nextLong();
            move(young, new Random(dice));
            move(old, new Random(dice));
        }
        young.commitAll();
        old.commitAll();
        assertEquals(young.tables().digest(), old.tables().digest());
        return old.recallAll();
    }

    private static <S> Optional<Answer> call(LiveRun<S> live, RequestGenerator generator, Endpoint<S> endpoint) {
        Optional<Answer> answer = answer(live, generator, endpoint);
        if (endpoint.method() != Endpoint.Method.GET
                && answer.filter(Answer.Accepted.class::isInstance).isPresent()) {
            generator.accepted();
        }
        return answer;
    }

    private static <S> Optional<Answer> answer(LiveRun<S> live, RequestGenerator generator, Endpoint<S> endpoint) {
        if (endpoint.verb() instanceof Verb.Submit<S> submit) {
            Optional<Command<S>> command = generator.command(endpoint, submit, live.shared());
            boolean deletes = endpoint.method() == Endpoint.Method.DELETE;
            command.ifPresent(one -> assertTrue(!deletes || one.isFreeing(), endpoint::path));
            return command.map(live::submit);
        }
        var request = generator.request(endpoint, live.shared());
        if (endpoint.verb() instanceof Verb.Run<S> run) {
            return run.reader().read(request) instanceof Read.Good<Plan<S>> good
                    ? Optional.of(live.run(good.value(), command -> command))
                    : Optional.empty();
        }
        if (endpoint.verb() instanceof Verb.Scan<S> scan) {
            return Optional.of(live.survey(scan.survey().apply(request)));
        }
        return endpoint.verb() instanceof Verb.Ask<S> ask
                        && ask.reader().read(request) instanceof Read.Good<? extends Verb.Asking<S>> good
                ? Optional.of(live.ask(good.value()))
                : Optional.empty();
    }

    private static void learn(RequestGenerator generator, Endpoint<?> endpoint, Answer answer) {
        if (answer instanceof Answer.Accepted accepted && endpoint.verb() instanceof Verb.Submit) {
            generator.learn(endpoint, accepted.document());
        }
    }

    private static void move(LiveRun<?> live, Random random) {
        int dice = random.nextInt(100);
        if (dice < 30) {
            live.seal();
        } else if (dice < 58) {
            live.commit();
        } else if (dice < 60) {
            live.drop();
        } else if (dice < 64) {
            live.carry();
        }
    }

    /** Checks that the log of a run, also after a snapshot at an event, leads to its rows. */
    public static <S> void checkReplay(Feature<S> feature, LiveRun<S> live, int snapshotAt) {
        byte[] expected = SavedTables.save(live.tables());
        Tables replayed = new Tables(feature.tables());
        replay(feature, live, replayed, 0, snapshotAt);
        Tables loaded = new Tables(feature.tables());
        byte[] snapshot = SavedTables.save(replayed);
        SavedTables.load(loaded, snapshot);
        assertArrayEquals(snapshot, SavedTables.save(loaded), "loaded rows are saved as others");
        assertEquals(replayed.digest(), loaded.digest(), "loaded rows have another digest");
        replay(feature, live, replayed, snapshotAt, live.log().size());
        replay(feature, live, loaded, snapshotAt, live.log().size());
        assertArrayEquals(expected, SavedTables.save(replayed), "replay leads to other rows");
        assertEquals(live.tables().digest(), replayed.digest(), "replay has another digest");
        assertArrayEquals(expected, SavedTables.save(loaded), "a snapshot and its log lead to other rows");
        assertEquals(live.tables().digest(), loaded.digest(), "a snapshot has another digest");
        if (feature instanceof FastReplayFeature<S>) {
            assertArrayEquals(
                    expected, SavedTables.save(FollowedLog.of(live, live.log().size())), "bytes lead to other rows");
        }
    }

    private static <S> void replay(Feature<S> feature, LiveRun<S> live, Tables tables, int from, int to) {
        S state = feature.state(tables.committed());
        for (LiveRun.Entry entry : live.log().subList(from, to)) {
            live.event(entry).evolve(state, entry.moment());
            String answer = JsonText.of(live.event(entry).answer(state, entry.moment()));
            assertEquals(entry.answer(), answer, "an answer made at replay differs");
            live.event(entry).notices(state, entry.moment()).forEach(notice -> JsonText.of(Answer.done(notice.data())));
        }
    }
}
