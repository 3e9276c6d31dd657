package io.windlass.server.heap;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.json.JsonReader;
import io.windlass.edge.kafkawire.RecordUnpacker;
import io.windlass.features.friends.FriendsFeature;
import io.windlass.features.hotel.HotelFeature;
import io.windlass.features.payment.PaymentFeature;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Members;
import io.windlass.kernel.feature.contract.RunningGroup;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.spi.ranks.SortedSets;
import io.windlass.kernel.table.Tables;
import io.windlass.server.systems.Features;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The feature of a lifecycle, and those that it calls or sends messages to, driven by lines of text. */
final class ScriptedSystems {
    private static final Pattern VARIABLE = Pattern.compile("<([a-z_]+)(?:\\+(\\d+))?>");
    private static final int TURNS_MAX = 2_000;

    /** The lifecycle's own feature is the first. */
    private final List<RunningGroup<?>> groups = new ArrayList<>();

    private final Map<String, Object> answered = new HashMap<>();

    ScriptedSystems(Lifecycle lifecycle) {
        for (Feature<?> feature : features(lifecycle.partitions())) {
            if (feature.name().equals(lifecycle.feature())) {
                groups.add(0, new RunningGroup<>(feature, lifecycle.partitions()));
            } else if (lifecycle.after("with").contains(feature.name())) {
                groups.add(new RunningGroup<>(feature, 1));
            }
        }
        run(lifecycle.after("given"), 0);
    }

    /** The archives keep no finished rows in memory here, and a fixed number on a node. */
    private static List<Feature<?>> features(int partitions) {
        var payments = new PaymentSettings(
                () -> "http://localhost",
                "",
                Set.of(),
                PaymentSettings.Stripe.NONE,
                Optional.empty(),
                new Random(1)::nextLong,
                true,
                false,
                Sealing.NONE);
        List<Feature<?>> all =
                new ArrayList<>(Features.with(SortedSets.NONE, new FriendsFeature(), payments, () -> true));
        all.replaceAll(one -> one instanceof PaymentFeature ? new PaymentFeature(payments, 0) : one);
        all.replaceAll(one -> one instanceof HotelFeature ? new HotelFeature(payments, 0, () -> true) : one);
        all.replaceAll(
                one -> one instanceof QueueFeature ? new QueueFeature(new RecordUnpacker(), partitions > 1) : one);
        return all;
    }

    List<Tables> tables() {
        return groups.stream()
                .flatMap(group -> group.partitions().stream().map(LiveRun::tables))
                .toList();
    }

    List<?> memory() {
        return groups.stream().map(RunningGroup::memory).toList();
    }

    /**
     * Takes steps, which must succeed: {@code METHOD PATH [JSON]}, {@code REDIS WORD...}, {@code PASS DURATION}, or
     * {@code SUBMIT CLASS JSON} for a command that has no route. In a step, {@code #} is a number for the round,
     * {@code <day+2>} the date in two days, {@code <id_in+1>} an id in the second partition, and
     * {@code <name>} the latest member of an answer with that name; {@code <round>} counts from 1.
     */
    void run(List<String> steps, int round) {
        answered.put("round", round);
        for (String step : steps) {
            String line = VARIABLE.matcher(step.replace("#", Integer.toString(1_000 + round)))
                    .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), found.group(2))));
            String[] words = line.split(" ", 3);
            if (words[0].equals("PASS")) {
                pass(Duration.parse(words[1]));
                continue;
            }
            Answer answer = switch (words[0]) {
                case "REDIS" ->
                    groups.get(0)
                            .redis(List.of(line.substring("REDIS ".length()).split(" ", -1)));
                case "SUBMIT" -> submit(groups.get(0).partitions().get(0), words);
                default ->
                    groups.stream()
                            .flatMap(group -> call(group, words).stream())
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("no route for " + line));
            };
            var accepted = assertInstanceOf(Answer.Accepted.class, answer, () -> line + ": " + JsonText.of(answer));
            remember("", Members.of(accepted.document()));
        }
    }

    /** Advances time, and then works until a turn logs nothing. */
    void pass(Duration time) {
        long before = -1;
        for (int turn = 0; before != events(); turn++) {
            assertTrue(turn < TURNS_MAX, "the due work does not end");
            before = events();
            for (RunningGroup<?> group : groups) {
                group.pass(turn == 0 ? time : Duration.ZERO);
                groups.stream().filter(other -> !other.equals(group)).forEach(group::sendTo);
            }
        }
    }

    private long events() {
        return groups.stream()
                .flatMapToInt(group ->
                        group.partitions().stream().mapToInt(run -> run.log().size()))
                .sum();
    }

    private String value(String name, String number) {
        if (name.equals("id_in")) {
            return Slots.idIn(
                    0, Integer.parseInt(number), groups.get(0).partitions().size());
        }
        return name.equals("day")
                ? LocalDate.ofInstant(groups.get(0).now(), ZoneOffset.UTC)
                        .plusDays(Long.parseLong(number))
                        .toString()
                : Objects.requireNonNull(answered.get(name), () -> name + " is not in " + answered)
                        .toString();
    }

    private void remember(String name, Object value) {
        if (value instanceof Map<?, ?> members) {
            members.forEach((key, member) -> remember((String) key, member));
        } else if (value instanceof List<?> items) {
            items.forEach(item -> remember(name, item));
        } else {
            answered.put(name, value);
        }
    }

    private static <S> Optional<Answer> call(RunningGroup<S> group, String[] words) {
        String[] path = words[1].split("/", -1);
        for (Endpoint<S> endpoint : group.endpoints()) {
            String[] pattern = endpoint.path().split("/", -1);
            Map<String, Object> raw = new HashMap<>();
            boolean matches = endpoint.method().name().equals(words[0]) && pattern.length == path.length;
            for (int i = 0; matches && i < path.length; i++) {
                if (pattern[i].startsWith("{")) {
                    raw.put(pattern[i].substring(1, pattern[i].length() - 1), path[i]);
                } else {
                    matches = pattern[i].equals(path[i]);
                }
            }
            if (matches) {
                raw.putAll(body(words));
                return Optional.of(group.call(endpoint, raw));
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("unchecked")
    private static <S> Answer submit(LiveRun<S> run, String[] words) {
        Answer answer = run.submit((Command<S>) JsonRecords.read("io.windlass." + words[1], body(words)));
        run.commitAll();
        return answer;
    }

    private static Map<String, Object> body(String[] words) {
        byte[] json = (words.length > 2 ? words[2] : "{}").getBytes(StandardCharsets.UTF_8);
        return ((Read.Good<Map<String, Object>>) JsonReader.read(json)).value();
    }
}
