package io.windlass.server.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.access.KeySecret;
import io.windlass.server.Verbs;
import io.windlass.server.cli.Terminal;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo against a real node. */
@Tag("full")
class DemoIT {
    private static final int LINES = 3_000;

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Tag("release")
    @Test
    void aSampleRunTwiceMovesNothingTheSecondTime() throws Exception {
        Path sample = directory.resolve("sample.csv");
        assertEquals(0, demo("--sample", "--lines", "" + LINES, "--out", sample.toString()));
        try (OwnNode node = OwnNode.start()) {
            String target = node.address().getAuthority();
            assertEquals(0, demo(sample.toString(), "--target", target), this::output);
            String first = output();
            assertEquals(LINES, number(first, "lines"), first);
            assertTrue(number(first, "insufficient-funds") > 50, first);
            assertTrue(number(first, "idempotency-mismatch") > 20, first);
            assertTrue(number(first, "replayed") > 20, first);
            assertEquals(
                    LINES, number(first, "accepted") + number(first, "replayed") + number(first, "refused"), first);
            String books = books(first);
            assertTrue(books.startsWith("trial balance             balanced"), first);
            assertEquals(0, demo(sample.toString(), "--target", target), this::output);
            String second = output();
            assertEquals(0, number(second, "accepted"), second);
            assertEquals(number(first, "idempotency-mismatch"), number(second, "refused"), second);
            assertEquals(books, books(second));
        }
    }

    @Test
    void badLinesAreNamedAndTheOthersPosted() throws Exception {
        Path file = directory.resolve("export.csv");
        Files.writeString(file, """
                \uFEFFFrom,To,Amount,Currency,Id
                employer,me,2000.00,EUR,1
                me,landlord,900.00,EUR,2
                nonsense

                "me", "baker" ,3.333,EUR,4
                me,house:garage,5,EUR,5
                """);
        try (OwnNode node = OwnNode.start()) {
            int code = demo(file.toString(), "--target", node.address().getAuthority());
            assertEquals(0, code, this::output);
            String text = output();
            assertEquals(3, number(text, "accepted"), text);

            assertEquals(1, number(text, "amount-scale"), text);
            assertTrue(text.contains("EUR: sum 0.00, 5 accounts, customers 2000.00"), text);
            String troubles = err.toString(StandardCharsets.UTF_8);
            assertTrue(troubles.contains("line 4 is not booked"), troubles);

            assertTrue(troubles.contains("line 6: amount-scale"), troubles);
        }
    }

    @Test
    void aNodeWithKeysTakesTheTransfersOnlyWithOne() throws IOException {
        KeySecret secret = KeySecret.draw(new Random(1));
        String line = secret.key("7", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        String file = Files.writeString(directory.resolve("a.csv"), "a,b,1.00,USD,1\n")
                .toString();
        try (RunningServer node =
                Launch.on(directory.resolve("data")).with("http.keys=" + line).startReady()) {
            String target = node.client().base().getAuthority();

            assertEquals(1, demo(file, "--target", target));
            assertEquals(0, demo(file, "--target", target, "--key", secret.text()), this::output);
            assertEquals(1, number(output(), "accepted"), this::output);
        }
    }

    @Test
    void theSameSeedMakesTheSameSample() throws IOException {
        Path one = directory.resolve("1");
        Path two = directory.resolve("2");
        Path other = directory.resolve("3");
        Sample.write(one, 7, 500);
        Sample.write(two, 7, 500);
        Sample.write(other, 8, 500);
        assertEquals(-1, Files.mismatch(one, two));
        assertFalse(Files.mismatch(one, other) == -1);
    }

    @Test
    void aMissingNodeIsToldApart() throws IOException {
        Path file = Files.writeString(directory.resolve("a.csv"), "a,b,1.00,USD,1\n");
        assertEquals(1, demo(file.toString(), "--target", "127.0.0.1:1"));
        String text = err.toString(StandardCharsets.UTF_8);
        assertTrue(text.contains("start a node with windlass serve"), text);
        assertEquals(2, demo("--nonsense"));
    }

    private int demo(String... arguments) {
        out.reset();
        Terminal terminal = new Terminal(new PrintStream(out, true), new PrintStream(err, true), Map.of());
        return Verbs.run(
                terminal, Stream.concat(Stream.of("demo"), Stream.of(arguments)).toList());
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Without the position, which the node's own indexing moves too. */
    private static String books(String output) {
        return output.substring(output.indexOf("trial balance")).replaceAll("at 1:\\d+", "");
    }

    private static long number(String output, String name) {
        return output.lines()
                .filter(line -> line.strip().startsWith(name + " "))
                .map(line -> line.strip().replaceFirst(".* ", ""))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(0);
    }
}
