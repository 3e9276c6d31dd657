package io.windlass.server;

import io.windlass.base.client.FreePort;
import io.windlass.kernel.format.FormatFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node becomes the first of a cluster. */
class FirstPeersTest {
    @TempDir
    private Path data;

    @Test
    void itKeepsItsFormatWhileTheOthersHaveNotJoined() throws IOException {
        String peers = "peers.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d"
                .formatted(FreePort.next(), FreePort.next(), FreePort.next());
        for (List<String> settings : List.of(List.<String>of(), List.of(peers, "peers.replicas=3"))) {
            try (LocalNode node = new LocalNode(data, settings)) {
                node.client().get("/v1/info").has("/format", Integer.toString(FormatFeature.NEWEST));
            }
        }
    }
}
