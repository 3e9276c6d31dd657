package io.windlass.kernel.endpoint;

import java.util.List;

/** Systems for tests that read grants without a server. */
public final class SampleGrants {
    public static final GrantSystems SYSTEMS = new GrantSystems(
            List.of("wallet", "leaderboards", "queue", "metrics", Grant.KEYS),
            List.of("wallet", "queue"),
            List.of(),
            "metrics:read");

    private SampleGrants() {}
}
