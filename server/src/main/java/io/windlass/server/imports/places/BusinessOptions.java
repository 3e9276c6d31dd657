package io.windlass.server.imports.places;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of an import of businesses. */
public final class BusinessOptions {
    @Option(
            names = "--map",
            paramLabel = "FIELD=COLUMN",
            description = "the column for a field of businesses, such as name or metadata.wifi; FIELD= reads none")
    Map<String, String> map = new LinkedHashMap<>();

    @Option(names = "--rejects", paramLabel = "FILE", description = "write the refused businesses here, with reasons")
    Optional<Path> rejects = Optional.empty();

    /** Whether they say that the file has businesses. */
    public boolean areGiven() {
        return !map.isEmpty() || rejects.isPresent();
    }
}
