package io.windlass.server.released;

import io.windlass.server.it.harness.Project;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The released versions. */
public enum Release {
    FORMAT_1("ed1f3272", 1),
    FORMAT_2("14b101a8", 2),
    FORMAT_3("80717638", 3),
    FORMAT_4("2936e976", 4),
    FORMAT_5("13ba96fc", 5);

    private static final String BUILD = """
            set -euo pipefail
            source scripts/common.sh
            if [[ ! -e $1 ]]; then
                mkdir -p "$1.new"
                git archive "$0" | tar -x -C "$1.new"
                mv "$1.new" "$1"
            fi
            cd "$1"
            BUILT_TARGET= MAVEN_OPTS=$maven_jvm scripts/run --new-key
            """;

    private final String commit;
    private final int format;

    Release(String commit, int format) {
        this.commit = commit;
        this.format = format;
    }

    /** The newest format that it reads. */
    int format() {
        return format;
    }

    /** Takes it from the git history and builds it, unless an earlier run has. */
    public Path checkout() throws IOException {
        Path releases = Files.createDirectories(Project.root().resolve("server/target-released"));
        String checkout = releases.resolve(commit).toString();
        // Tests in several processes ask at once.
        Commands.run(Project.root(), "flock", checkout + ".lock", "bash", "-c", BUILD, commit, checkout);
        return Path.of(checkout);
    }
}
