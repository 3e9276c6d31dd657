package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.server.it.harness.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of the first release find the libraries of the scripts' build in the old directory. */
@Tag("full")
class OldClassPathIT {
    @TempDir
    private Path root;

    private Path built;
    private Path old;

    @BeforeEach
    void build() throws IOException {
        built = Files.createDirectories(root.resolve("server/target-run/lib"));
        old = Files.createDirectories(root.resolve("server/target-fast")).resolve("lib");
        Files.writeString(built.resolve("client-1.jar"), "first");
    }

    @Test
    void aTestBuildThatEmptiesTheOldDirectoryLeavesTheScriptsLibraries() throws IOException {
        Files.createSymbolicLink(old, Path.of("../target-run/lib"));
        keepOldPaths();
        assertEquals("first", Files.readString(old.resolve("client-1.jar")));
        Files.delete(old.resolve("client-1.jar"));
        assertEquals("first", Files.readString(built.resolve("client-1.jar")));
    }

    @Test
    void theOldDirectoryFollowsANewVersionOfALibrary() throws IOException {
        keepOldPaths();
        Files.move(built.resolve("client-1.jar"), built.resolve("client-2.jar"));
        keepOldPaths();
        try (Stream<Path> files = Files.list(old)) {
            assertEquals(List.of(old.resolve("client-2.jar")), files.toList());
        }
    }

    @Test
    void theLibrariesOfATestBuildStayAsTheyAre() throws IOException {
        Files.writeString(Files.createDirectory(old).resolve("client-0.jar"), "tested");
        keepOldPaths();
        assertEquals("tested", Files.readString(old.resolve("client-0.jar")));
        assertFalse(Files.exists(old.resolve("client-1.jar")));
    }

    private void keepOldPaths() throws IOException {
        String script = "set -euo pipefail; source scripts/common.sh; root=$0 target=target-run;" + " keep_old_paths";
        Process process = new ProcessBuilder("bash", "-c", script, root.toString())
                .directory(Project.root().toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertEquals(0, process.onExit().join().exitValue());
    }
}
