package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodePortsTest {
    @TempDir
    private Path data;

    @ParameterizedTest
    @ValueSource(strings = {"off", "false"})
    void theBinaryPortCanBeSwitchedOff(String word) throws IOException {
        try (LocalNode node = new LocalNode(data, List.of("systems=wallet", "binary.port=" + word))) {
            assertEquals("0", node.client().get("/v1/info").at("/binary_port"));
        }
    }

    @Test
    void aPeerAddressThatCannotBeBoundIsNamedWithItsSetting() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            try (LocalNode node = new LocalNode(data, List.of("systems=wallet", "peers.nodes=1=" + address))) {
                String why = assertThrows(IOException.class, node::client).getMessage();
                assertTrue(why.contains(address) && why.contains("peers.listen"), why);
            }
        }
    }
}
