package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.server.Verbs;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** A run of the command {@code windlass} in the JVM of the test. */
public record VerbRun(int exit, String output, String errors) {

    public static VerbRun of(String... arguments) {
        return with(Map.of(), arguments);
    }

    public static VerbRun with(Map<String, String> variables, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                variables);
        int exit = Verbs.run(terminal, List.of(arguments));
        return new VerbRun(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Fails unless the run succeeded. */
    public VerbRun done() {
        assertEquals(0, exit, this::toString);
        return this;
    }

    /** Fails unless it ended with this code and with a last line that has this text. */
    public VerbRun refused(int code, String text) {
        assertEquals(code, exit, this::toString);
        String last = errors.lines().reduce("", (earlier, later) -> later);
        assertTrue(last.startsWith("windlass: ") && last.contains(text), this::toString);
        return this;
    }

    /** The output of {@code --json}. */
    public JsonObject json() {
        return new JsonObject(output);
    }
}
