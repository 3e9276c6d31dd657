package io.windlass.server.it.sameness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.sameness.AnswerComparison.Difference;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import io.windlass.server.released.Release;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of a program on a node of the last release and on a node of the build. */
final class ReleaseComparison {
    private static final Release LAST = Collections.max(List.of(Release.values()));
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());
    private static final Pattern EACH = Pattern.compile("/\\*(\\w+)");
    private static final Pattern MOVES_MONEY = Pattern.compile("POST /v1/(transfers|holds|wallet).*");
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int FAULTS_MAX = 10;

    private final DrawnValues drawnByRelease;
    private final DrawnValues drawnByBuild;
    private final List<String> faults = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private final Plan plan;
    private final ComparedNode release;
    private final ComparedNode build;
    private JsonNode listed = MissingNode.getInstance();
    private boolean isOver;

    /**
     * The two builds of a comparison.
     *
     * @param isUpgraded whether the release runs on both nodes up to {@link Line#UPGRADE}
     * @param build a checkout that stands in for this build, if any
     */
    record Plan(int partitions, boolean isUpgraded, Optional<Path> build, CorrectedAnswers corrected) {
        /** Returns the first differences that are not listed as corrections. */
        List<String> faultsOf(List<Line> program, Path directory) throws IOException {
            Optional<List<String>> faults = attempt(program, directory);
            return (faults.isPresent() ? faults : attempt(program, directory)).orElseThrow();
        }

        /** Returns nothing if a new hour may have caused the faults: the nodes count requests by hours and days. */
        private Optional<List<String>> attempt(List<Line> program, Path directory) throws IOException {
            Optional<Path> released = Optional.of(LAST.checkout());
            try (ComparedNode old = start(directory, released);
                    ComparedNode now = start(directory, isUpgraded ? released : build)) {
                Instant hour = old.now().truncatedTo(ChronoUnit.HOURS);
                List<String> faults = new ReleaseComparison(this, old, now).run(program, released);
                boolean isInOneHour = hour.equals(old.now().truncatedTo(ChronoUnit.HOURS));
                return faults.isEmpty() || isInOneHour ? Optional.of(faults) : Optional.empty();
            }
        }

        private ComparedNode start(Path directory, Optional<Path> checkout) throws IOException {
            List<String> settings = new ArrayList<>();
            Stream.of("money", "live", "queue")
                    .forEach(group -> settings.add("groups." + group + ".partitions=" + partitions));
            settings.add("http.keys="
                    + OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                            .orElseThrow()
                            .line());
            return new ComparedNode(Files.createTempDirectory(directory, "data"), checkout, settings, OWNER.text());
        }
    }

    /** An answer is not final if what its line awaits has not come. */
    private record Answers(JsonNode ofRelease, List<Difference> differences, boolean areFinal) {}

    private ReleaseComparison(Plan plan, ComparedNode release, ComparedNode build) {
        this.plan = plan;
        this.release = release;
        this.build = build;
        this.drawnByRelease = new DrawnValues(plan.partitions());
        this.drawnByBuild = new DrawnValues(plan.partitions());
    }

    private List<String> run(List<Line> program, Optional<Path> released) throws IOException {
        for (Line line : Stream.concat(program.stream(), readsOf(program)).toList()) {
            if (isOver) {
                break;
            }
            if (line.equals(Line.UPGRADE)) {
                if (plan.isUpgraded()) {
                    // The release restarts too, since a restart alone changes answers: it forgets a WATCH.
                    release.continueAs(released);
                    build.continueAs(plan.build());
                }
            } else if (line.method().equals("RESTART")) {
                release.restart(line.target());
                build.restart(line.target());
            } else {
                send(line);
            }
        }
        return faults;
    }

    /** Whatever the rounds have read is read again from the final state. */
    private static Stream<Line> readsOf(List<Line> program) {
        return program.stream()
                .filter(line -> line.isRead() && !line.path().endsWith("/live"))
                .filter(line ->
                        !line.target().contains("$position") && !line.target().contains("/*"))
                .map(Line::unawaited)
                .distinct();
    }

    private void send(Line line) {
        Matcher each = EACH.matcher(line.target());
        if (!each.find()) {
            listed = compare(line);
            return;
        }
        for (String id : new TreeSet<>(listed.findValuesAsText(each.group(1)))) {
            String segment = URLEncoder.encode(id, StandardCharsets.UTF_8).replace("%7E", "~");
            if (!isOver) {
                compare(line.to(each.replaceFirst("/" + segment)));
            }
        }
    }

    /** Repeats a read while work in the background may change it, but waits no longer once the run has failed. */
    private JsonNode compare(Line line) {
        Answers answers = line.isRead() && faults.isEmpty()
                ? Await.atMost(
                        PATIENCE,
                        () -> ask(line),
                        both -> !both.areFinal() || unlisted(line, both).isEmpty())
                : ask(line);
        plan.corrected().meet(line, answers.differences());
        unlisted(line, answers).stream()
                .limit(3)
                .forEach(one -> faults.add("%s%n  member:  %s%n  release: %.600s%n  build:   %.600s"
                        .formatted(line, one.member(), one.ofRelease(), one.ofBuild())));
        if (!answers.ofRelease().path("final").asBoolean()) {
            faults.add("%s%n  the release gives no final answer: %.600s".formatted(line, answers.ofRelease()));
        }
        isOver = faults.size() >= FAULTS_MAX || (!answers.areFinal() && !faults.isEmpty());
        return answers.ofRelease();
    }

    private List<Difference> unlisted(Line line, Answers answers) {
        return plan.corrected().unlisted(line, answers.differences());
    }

    private Answers ask(Line line) {
        CompletableFuture<JsonNode> ofBuild = CompletableFuture.supplyAsync(() -> answer(build, drawnByBuild, line));
        JsonNode ofRelease = answer(release, drawnByRelease, line);
        JsonNode other = ofBuild.join();
        Duration skew = Duration.ofNanos(System.nanoTime() - startNanos).plusSeconds(1);
        AnswerComparison comparison = new AnswerComparison(
                skew,
                (list, item) -> drawnByRelease.mayMove(line, list, item),
                !line.bearer().isEmpty());
        boolean areFinal =
                ofRelease.path("final").asBoolean() && other.path("final").asBoolean();
        return new Answers(ofRelease, comparison.between(ofRelease, other), areFinal);
    }

    private JsonNode answer(ComparedNode node, DrawnValues drawn, Line line) {
        JsonNode answer = drawn.hidden(line, node.answer(drawn.restored(line)));
        if (plan.partitions() > 1
                && MOVES_MONEY.matcher(line.method() + " " + line.path()).matches()) {
            // Otherwise the last steps of this request would race with the next one.
            Await.untilAsserted(() -> node.client().get("/v1/audit/in-transit").has("/total", "0"));
        }
        return answer;
    }
}
