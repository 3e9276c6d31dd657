package io.windlass.server.it.harness;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the project's files from wherever the tests were started. */
public final class Project {
    private Project() {}

    /** The directory that holds the whole project; only this one has .mvn. */
    public static Path root() {
        Path place = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(place.resolve(".mvn"))) {
            place = place.getParent();
        }
        return place;
    }

    /** The options every JVM gets from {@code scripts/run}. */
    public static Path jvmOptions() {
        return root().resolve("conf/jvm-25.options");
    }
}
