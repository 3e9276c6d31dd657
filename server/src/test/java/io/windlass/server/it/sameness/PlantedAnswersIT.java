package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.it.sameness.ReleaseComparison.Plan;
import io.windlass.server.simulation.harness.SourceMutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The comparison with the last release finds a planted change of an answer in the stories of its system. */
@Tag("release")
@Tag("planted-bugs")
class PlantedAnswersIT {
    private static final long SEED = 1;

    @TempDir
    private Path directory;

    @Test
    void anOrderWithACouponOfThePlatformIsRefused() throws IOException {
        SourceMutant mutant = new SourceMutant(
                "verticles/wallet/src/main/java/io/windlass/features/wallet/api/MoneyFlow.java",
                "paying.contains(payer(leg)) || isCoupon(leg)",
                "paying.contains(payer(leg))");

        assertFound(mutant, "wallet", "buyer\\d+.*\\s+member: +/http\\s+release: 200\\s+build: +400");
    }

    @Test
    void aJobLosesAnAttemptWhenItsWorkerLeaves() throws IOException {
        SourceMutant mutant = new SourceMutant(
                "verticles/queue/src/main/java/io/windlass/features/queue/state/Delivery.java",
                "is(Stage.RETURNED) ? attempt.number - 1 : attempt.number",
                "attempt.number");

        assertFound(mutant, "queue", "/poll .*\\s+member: +/body/messages/0/delivery\\s+release: 1\\s+build: +2");
    }

    @Test
    void aCourierSeesTheCustomerAfterTheSharingHasEnded() throws IOException {
        SourceMutant mutant = new SourceMutant(
                "verticles/friends/src/main/java/io/windlass/features/friends/Expiry.java",
                "hiding(isFirst,",
                "hiding(!isFirst,");

        assertFound(mutant, "friends", "as courier\\d+ GET \\S+/nearby\\s+member: +/body/friends/0\\s+release: absent");
    }

    @Test
    void aFriendReadsThePrivateMetadataOfAUser() throws IOException {
        SourceMutant mutant = new SourceMutant(
                "verticles/friends/src/main/java/io/windlass/features/friends/FindUser.java",
                "new UserProfile(profile.id(), profile.name(), List.of())",
                "profile");

        assertFound(mutant, "friends", "as \\S+ GET /v1/users/.*\\s+member: +/body/metadata/\\w+\\s+release: absent");
    }

    private void assertFound(SourceMutant mutant, String system, String fault) throws IOException {
        Plan plan = new Plan(1, false, Optional.of(checkoutOf(mutant)), CorrectedAnswers.read());

        String faults =
                String.join("\n", plan.faultsOf(new DrawnProgram(SEED).withUpgrade(List.of(system)), directory));

        System.out.println(faults);
        assertTrue(Pattern.compile(fault).matcher(faults).find(), "not found: " + fault + "\n" + faults);
    }

    /** Writes a {@code scripts/run} that starts this build with the changed class. */
    private Path checkoutOf(SourceMutant mutant) throws IOException {
        String classPath = mutant.compile(Files.createDirectory(directory.resolve("classes")));
        List<String> options = List.of(
                "@" + Project.jvmOptions(),
                "-Dlogback.configurationFile=conf/logging.xml",
                "-cp",
                classPath,
                "io.windlass.server.Main");
        String script = ShortLived.jdk("java", options).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "#!/bin/sh\nexec ", " \"$@\"\n"));
        Path conf = Files.createDirectory(directory.resolve("conf"));
        Files.copy(Project.root().resolve("conf/windlass.yaml"), conf.resolve("windlass.yaml"));
        Path run = Files.createDirectory(directory.resolve("scripts")).resolve("run");
        Files.setPosixFilePermissions(Files.writeString(run, script), PosixFilePermissions.fromString("rwx------"));
        return directory;
    }
}
