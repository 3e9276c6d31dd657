package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Hashes;
import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Draws a program from the stories in {@code src/test/resources/sameness}. A story is a paragraph with one request in
 * each line. Its title begins with {@code first}, {@code last} or its number of rounds; the rounds interleave. In
 * {@code 1/8}, the first is for the comparison of partitions and the second for that of releases. The title ends with
 * the systems that need the story, in brackets. A system gets the same requests alone as among the others.
 *
 * <pre>
 *   let user ann|bob    defines a choice
 *   &lt;user&gt; &lt;a|b&gt;        draw each time; &lt;user1&gt; draws once for a round
 *   #                   is the number of the round
 *   $position           is that member of the round's latest write that had it; $receipts are those of its last poll
 *   $day2               is the day after tomorrow
 *   $second60 $nanos60  are the Unix time of 60 seconds after $yesterday began
 *   /*topic             in a path, stands for each such member of the answer before; only for releases
 *   as ann GET ...      sends the token of that user; "as key" and "as token" send the round's latest
 *   once k POST ...     sends an Idempotency-Key
 *   + GET ...           follows the line before at once, with no other round, split or upgrade between them
 *   ... until TEXT      repeats a request until its answer has the text
 *   again               repeats the line before
 * </pre>
 */
final class DrawnProgram {
    static final List<String> SYSTEMS =
            List.of("wallet", "payment", "hotel", "leaderboard", "friends", "places", "queue", "metrics", "platform");

    private static final Pattern CHOICE = Pattern.compile("<([^<>]+)>");
    private static final Pattern TITLE = Pattern.compile("(\\w+)(?:/(\\w+))?:? .+ \\[([a-z ]+)]");
    private static final String AT_ONCE = "+ ";

    private final Map<String, String> choices = new HashMap<>();
    private final List<Story> stories = new ArrayList<>();
    private final long seed;

    /**
     * A request. The target of {@code REDIS} is commands, of {@code SPLIT} a group, and of {@code RESTART} a setting.
     *
     * @param bearer whose credentials it has; empty for those of the owner
     * @param once its {@code Idempotency-Key}; empty for none
     */
    record Line(int round, String bearer, String once, String method, String target, String body, String awaited) {
        /** The point at which a node changes from the release to this build. */
        static final Line UPGRADE = of(0, "UPGRADE node");

        private static final String FORM = "(?:as (\\S+) )?(?:once (\\S+) )?(.*)";

        static Line of(int round, String text) {
            String request = text.replaceFirst(FORM, "$3");
            String[] halves = request.replace('\'', '"').split(" until ", 2);
            String[] words = halves[0].split(" ", request.startsWith("REDIS") ? 2 : 3);
            return new Line(
                    round,
                    text.replaceFirst(FORM, "$1"),
                    text.replaceFirst(FORM, "$2"),
                    words[0],
                    words[1],
                    words.length > 2 ? words[2] : "",
                    halves.length > 1 ? halves[1] : "");
        }

        Line to(String otherTarget) {
            return new Line(round, bearer, once, method, otherTarget, body, awaited);
        }

        Line unawaited() {
            return new Line(round, bearer, once, method, target, body, "");
        }

        String path() {
            return target.split("\\?", 2)[0];
        }

        boolean isOf(String template) {
            return path().matches(template.replaceAll("\\{\\w+}", "[^/]+"));
        }

        boolean isRead() {
            return method.equals("GET") || target.endsWith("/query") || target.endsWith("/members");
        }

        @Override
        public String toString() {
            String prefix =
                    (bearer.isEmpty() ? "" : "as " + bearer + " ") + (once.isEmpty() ? "" : "once " + once + " ");
            return (prefix + method + " " + target + " " + body).strip();
        }
    }

    private record Story(
            String title, String forPartitions, String forReleases, List<String> systems, List<String> texts) {
        static Story of(List<String> paragraph) {
            Matcher title = TITLE.matcher(paragraph.get(0));
            assertTrue(title.matches(), "not the title of a story: " + paragraph.get(0));
            List<String> systems = List.of(title.group(3).split(" ", -1));
            assertTrue(SYSTEMS.containsAll(systems), "an unknown system in " + title.group());
            String forReleases = title.group(title.group(2) == null ? 1 : 2);
            return new Story(
                    title.group(), title.group(1), forReleases, systems, paragraph.subList(1, paragraph.size()));
        }
    }

    /** A line with its place in the program: the rounds lie between 0 and 1. */
    private record Turn(double place, Line line) {}

    DrawnProgram(long seed) throws IOException {
        this.seed = seed;
        try (Stream<Path> files = Files.list(Project.root().resolve("server/src/test/resources/sameness"))) {
            for (Path file : files.sorted().toList()) {
                Stream.of(Files.readString(file).split("\n\n", -1))
                        .forEach(paragraph -> read(paragraph.lines().toList()));
            }
        }
    }

    private void read(List<String> paragraph) {
        if (!paragraph.get(0).startsWith("let ")) {
            stories.add(Story.of(paragraph));
            return;
        }
        for (String definition : paragraph) {
            String[] words = definition.split(" ", 3);
            assertNull(choices.put(words[1], words[2]), "two choices have the name " + words[1]);
        }
    }

    /** The program for the comparison of partitions, with two splits of each group. */
    List<Line> withSplits() {
        Random random = new Random(seed);
        List<Turn> turns = turns(Story::forPartitions, SYSTEMS);
        for (String group : List.of("money", "live", "money", "live")) {
            turns.add(new Turn(random.nextDouble(0.125, 0.875), Line.of(0, "SPLIT " + group)));
        }
        return inOrder(turns);
    }

    /** The program of some systems for the comparison of releases, with {@link Line#UPGRADE} among its rounds. */
    List<Line> withUpgrade(List<String> systems) {
        assertTrue(SYSTEMS.containsAll(systems), "the systems are " + SYSTEMS + ", not " + systems);
        List<Turn> turns = turns(Story::forReleases, systems);
        assertFalse(turns.isEmpty(), "no story is about " + systems);
        turns.add(new Turn(new Random(seed).nextDouble(0.25, 0.75), Line.UPGRADE));
        return inOrder(turns);
    }

    private static List<Line> inOrder(List<Turn> turns) {
        return turns.stream()
                .sorted(Comparator.comparingDouble(Turn::place))
                .map(Turn::line)
                .toList();
    }

    private List<Turn> turns(Function<Story, String> schedule, List<String> systems) {
        List<Turn> turns = new ArrayList<>();
        int round = 0;
        for (Story story : stories) {
            String when = schedule.apply(story);
            int count = List.of("first", "last").contains(when) ? 1 : Integer.parseInt(when);
            for (int i = 0; i < count; i++) {
                round++;
                if (!Collections.disjoint(systems, story.systems())) {
                    Random random = new Random(Hashes.mix(seed + story.title().hashCode()) + Hashes.mix(i));
                    turns.addAll(round(story, when, round, random));
                }
            }
        }
        return turns;
    }

    /** A round spreads over the whole program, so that a split or an upgrade meets many in their middle. */
    private List<Turn> round(Story story, String when, int round, Random random) {
        double[] places = random.doubles(story.texts().size()).sorted().toArray();
        Map<String, String> kept = new HashMap<>();
        List<Turn> turns = new ArrayList<>();
        for (String text : story.texts()) {
            int index = turns.size();
            boolean isAtOnce = text.startsWith(AT_ONCE);
            String request = fill(text.substring(isAtOnce ? AT_ONCE.length() : 0), kept, random);
            double place = switch (when) {
                case "first" -> -1;
                case "last" -> 2;
                default -> isAtOnce ? turns.get(index - 1).place() : places[index];
            };
            Line line = request.equals("again")
                    ? turns.get(index - 1).line()
                    : Line.of(round, request.replace("#", "" + round));
            turns.add(new Turn(place, line));
        }
        return turns;
    }

    private String fill(String text, Map<String, String> kept, Random random) {
        return CHOICE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(draw(found.group(1), kept, random)));
    }

    private String draw(String name, Map<String, String> kept, Random random) {
        if (name.matches("[a-z]+[0-9]")) {
            kept.putIfAbsent(name, draw(name.substring(0, name.length() - 1), kept, random));
            return kept.get(name);
        }
        String[] options = choices.getOrDefault(name, name).split("\\|", -1);
        return fill(options[random.nextInt(options.length)], kept, random);
    }
}
