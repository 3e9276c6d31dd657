package io.windlass.server.manual;

import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The design page and the READMEs of the modules, as files of the project. */
final class ModulePages {
    static final Path DESIGN = Project.root().resolve("verticles/README.md");

    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    private ModulePages() {}

    /** The README of each module of the root pom, whether it exists or not. */
    static List<Path> all() throws IOException {
        return MODULE.matcher(Files.readString(Project.root().resolve("pom.xml")))
                .results()
                .map(module -> Project.root().resolve(module.group(1)).resolve("README.md"))
                .toList();
    }
}
