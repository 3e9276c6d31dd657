package io.windlass.server.imports.prometheus;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Prints the results of a move as they come, and its warnings and refusals as trouble. */
public final class MoveReport {
    private final Consumer<JsonObject> results;
    private final PrintStream err;
    private boolean isWhole = true;

    public MoveReport(Consumer<JsonObject> results, PrintStream err) {
        this.results = results;
        this.err = err;
    }

    /** Whether nothing was refused. */
    public boolean isWhole() {
        return isWhole;
    }

    void result(JsonObject result) {
        results.accept(result);
    }

    /** Prints the figures of a file, and the warnings in the node's answer. */
    void uploaded(Path file, JsonObject answer, JsonObject figures) {
        result(JsonObject.of("file", file.toString()).mergeIn(figures));
        answer.getJsonArray("warnings", new JsonArray())
                .forEach(text -> warningsOf(file).accept(text.toString()));
    }

    Consumer<String> warningsOf(Path file) {
        return text -> err.println("warning: " + file + ": " + text);
    }

    void refused(String what) {
        isWhole = false;
        err.println("not imported: " + what);
    }
}
