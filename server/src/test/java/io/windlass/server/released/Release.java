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
    FORMAT_4("2936e976", 4);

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
    Path checkout() throws IOException {
        Path checkout = Project.root().resolve("server/target-released").resolve(commit);
        if (!Files.exists(checkout)) {
            Path unpacked = Files.createDirectories(checkout.resolveSibling(commit + ".new"));
            String script = "set -o pipefail; git archive $0 | tar -x -C \"$1\"";
            Commands.run(Project.root(), "bash", "-c", script, commit, unpacked.toString());
            Files.move(unpacked, checkout);
        }
        Commands.run(checkout, "scripts/run", "--new-key");
        return checkout;
    }
}
