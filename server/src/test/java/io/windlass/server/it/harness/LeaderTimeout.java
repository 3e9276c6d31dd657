package io.windlass.server.it.harness;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The leader timeout of the nodes of tests. A busy machine stalls a node for longer than the default. That closes its
 * links, and a leader that is replaced while it runs gets its partitions back only after five minutes.
 */
public final class LeaderTimeout {
    public static final String VARIABLE = "WINDLASS_PEERS_TIMEOUT_MILLIS";
    public static final String MILLIS = "5000";

    private LeaderTimeout() {}

    /** Whether the version in {@code checkout} has the setting. Releases before 0.4.0 refuse it. */
    static boolean isKnownTo(Path checkout) throws IOException {
        return !new YAMLMapper()
                .readTree(checkout.resolve("conf/windlass.yaml").toFile())
                .at("/peers/timeout/millis")
                .isMissingNode();
    }
}
