package io.windlass.server.it.sameness;

import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Draws a program from the stories in {@code src/test/resources/sameness}. A story is a paragraph with one request in
 * each line. Its title begins with {@code first}, {@code last} or its number of rounds; the rounds interleave.
 *
 * <pre>
 *   let user ann|bob    defines a choice
 *   &lt;user&gt; &lt;a|b&gt;        draw each time; &lt;user1&gt; draws once for a round
 *   #                   is the number of the round
 *   $position           is that member of the round's latest write that had it; $day2 is the day after tomorrow
 *   ... until TEXT      repeats a request until its answer has the text
 *   again               repeats the line before
 * </pre>
 */
final class DrawnProgram {
    private static final Pattern CHOICE = Pattern.compile("<([^<>]+)>");

    private final Map<String, String> choices = new HashMap<>();
    private final Random random;
    private int rounds;

    /** A request; the target of {@code REDIS} is commands, of {@code SPLIT} a group, of {@code RESTART} a setting. */
    record Line(int round, String method, String target, String body, String awaited) {
        static Line of(int round, String text) {
            String[] halves = text.replace('\'', '"').split(" until ", 2);
            String[] words = halves[0].split(" ", text.startsWith("REDIS") ? 2 : 3);
            return new Line(
                    round, words[0], words[1], words.length > 2 ? words[2] : "", halves.length > 1 ? halves[1] : "");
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
            return method + " " + target + " " + body;
        }
    }

    DrawnProgram(long seed) {
        this.random = new Random(seed);
    }

    List<Line> lines() throws IOException {
        List<Line> program = new ArrayList<>();
        List<Deque<Line>> middle = new ArrayList<>();
        List<Line> last = new ArrayList<>();
        for (String story : stories()) {
            String when = story.split("\\W", 2)[0];
            switch (when) {
                case "let" ->
                    story.lines().map(line -> line.split(" ", 3)).forEach(words -> choices.put(words[1], words[2]));
                case "first" -> program.addAll(round(story));
                case "last" -> last.addAll(round(story));
                default ->
                    Stream.generate(() -> round(story))
                            .limit(Integer.parseInt(when))
                            .forEach(middle::add);
            }
        }
        program.addAll(withSplits(interleaved(middle)));
        program.addAll(last);
        return program;
    }

    private static List<String> stories() throws IOException {
        List<String> stories = new ArrayList<>();
        try (Stream<Path> files = Files.list(Project.root().resolve("server/src/test/resources/sameness"))) {
            for (Path file : files.sorted().toList()) {
                stories.addAll(List.of(Files.readString(file).split("\n\n", -1)));
            }
        }
        return stories;
    }

    private Deque<Line> round(String story) {
        int round = ++rounds;
        Map<String, String> kept = new HashMap<>();
        Deque<Line> lines = new ArrayDeque<>();
        for (String text : story.lines().skip(1).toList()) {
            lines.add(
                    text.equals("again")
                            ? lines.getLast()
                            : Line.of(round, fill(text, kept).replace("#", "" + round)));
        }
        return lines;
    }

    private String fill(String text, Map<String, String> kept) {
        return CHOICE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(draw(found.group(1), kept)));
    }

    private String draw(String name, Map<String, String> kept) {
        if (name.matches("[a-z]+[0-9]")) {
            kept.putIfAbsent(name, draw(name.substring(0, name.length() - 1), kept));
            return kept.get(name);
        }
        String[] options = choices.getOrDefault(name, name).split("\\|", -1);
        return fill(options[random.nextInt(options.length)], kept);
    }

    /** Each round spreads over the whole program, so that a split meets many in their middle. */
    private List<Line> interleaved(List<Deque<Line>> all) {
        List<Deque<Line>> turns = new ArrayList<>();
        all.forEach(round -> turns.addAll(Collections.nCopies(round.size(), round)));
        Collections.shuffle(turns, random);
        return turns.stream().map(Deque::removeFirst).toList();
    }

    private List<Line> withSplits(List<Line> lines) {
        List<Line> all = new ArrayList<>(lines);
        for (String group : List.of("money", "live", "money", "live")) {
            all.add(lines.size() / 8 + random.nextInt(lines.size() * 3 / 4), Line.of(0, "SPLIT " + group));
        }
        return all;
    }
}
