package io.windlass.server.imports.places;

import io.vertx.core.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes refused entries so that they can be corrected and imported: rows as CSV, others as lines of JSON. */
final class RejectsFile implements Closeable {
    private static final String REASON = "import_error";

    private final Writer out;
    private boolean hasHeading;

    RejectsFile(Optional<Path> path, Path imported) throws IOException {
        if (path.isPresent() && Files.exists(path.get()) && Files.isSameFile(path.get(), imported)) {
            throw new IOException("--rejects would overwrite " + imported + ": name another file");
        }
        out = path.isPresent()
                ? new OutputStreamWriter(Files.newOutputStream(path.get()), StandardCharsets.UTF_8)
                : Writer.nullWriter();
    }

    void add(List<String> heading, JsonObject source, String reason) {
        try {
            if (heading.isEmpty()) {
                out.write(source.copy().put(REASON, reason).encode() + "\n");
                return;
            }
            if (!hasHeading) {
                out.write(row(REASON, heading));
                hasHeading = true;
            }
            out.write(row(reason, source.getMap().values()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String row(String first, Collection<?> rest) {
        return Stream.concat(Stream.of(first), rest.stream())
                .map(cell -> cell.toString().replace("\"", "\"\""))
                .collect(Collectors.joining("\",\"", "\"", "\"\n"));
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
