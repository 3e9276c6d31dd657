package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.edge.cluster.NameCheck;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.listener.Address;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerConfigTest {
    private static final String THREE = "a=10.0.0.1:7100,b=db-2.example:7100,c=[::1]:7101";

    @Test
    void withoutPeersANodeIsAlone() {
        PeerConfig config = PeerConfig.of(new Settings(Map.of()));
        assertTrue(config.network("1").isEmpty());
        assertEquals(List.of("1"), config.names());
    }

    @Test
    void everyNodeIsFoundByItsName() {
        PeerConfig config = config("b", THREE);
        assertEquals(List.of("a", "b", "c"), config.names());
        assertEquals(new Address("db-2.example", 7_100), config.nodes().get("b"));
        assertEquals(new Address("::1", 7_101), config.nodes().get("c"));
    }

    @Test
    void aYamlListIsTaken(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("windlass.yaml");
        Files.writeString(file, "peers:\n  nodes:\n    - 1=10.0.0.1:7100\n    - 2=10.0.0.2:7100\n");
        PeerConfig config = PeerConfig.of(new SettingsReader().file(file).settings());
        assertEquals(List.of("1", "2"), config.names());
    }

    @Test
    void theDirectoryHasAPortOnEachNodeOnlyIfThisOneHasOne() {
        assertTrue(config("a", THREE).directory().isEmpty());
        Map<Setting, String> values = Map.of(
                Setting.NODE_ID, "a",
                Setting.PEERS_NODES, THREE,
                Setting.DIRECTORY_PORT, "7200");
        assertEquals(
                new Address("::1", 7_201),
                PeerConfig.of(new Settings(values))
                        .directory()
                        .orElseThrow()
                        .members()
                        .get("c"));
    }

    @Test
    void aClusterWithTlsOpensTheDirectoryOnlyOnAnInterfaceThatIsNamed() {
        assertTrue(withTls("").directory().isEmpty());
        assertEquals("10.0.0.1", withTls("10.0.0.1").directory().orElseThrow().listen());
        assertEquals("fd00::1", withTls("[fd00::1]").directory().orElseThrow().listen());
        for (String unnamed : List.of("0.0.0.0", "[::]", "0", "10.0.0.1:7200")) {
            String why = assertThrows(SettingsException.class, () -> withTls(unnamed))
                    .getMessage();
            assertTrue(why.contains("directory.listen"), why);
        }
    }

    private static PeerConfig withTls(String directoryHost) {
        return PeerConfig.of(new Settings(Map.of(
                Setting.NODE_ID, "a",
                Setting.PEERS_NODES, THREE,
                Setting.PEERS_LISTEN, "0.0.0.0",
                Setting.DIRECTORY_PORT, "7200",
                Setting.DIRECTORY_LISTEN, directoryHost,
                Setting.PEERS_TLS_CERTIFICATE, "a.crt",
                Setting.PEERS_TLS_KEY, "a.key",
                Setting.PEERS_TLS_AUTHORITY, "authority.crt")));
    }

    @Test
    void whatCannotBeIsRefusedWithAWord() {
        refused("d", THREE, "node.id is d");
        refused("a/b", "", "node.id is a/b");
        refused("a", "a=10.0.0.1", "10.0.0.1");
        refused("a", "a=10.0.0.1:0", "a=10.0.0.1:0");
        refused("a", "a=10.0.0.1:70000", "70000");
        refused("a", "a=::1:7100", "::1");
        refused("a", "a=x:1,a=y:1", "a twice");
        refused("a", "a=x:1,b=x:1", "x:1 twice");
        refused("a", "a=x:1,b=x:2,c=x:3,d=x:4,e=x:5,f=x:6,g=x:7,h=x:8", "more than 7");
    }

    private static void refused(String node, String nodes, String word) {
        String message =
                assertThrows(SettingsException.class, () -> config(node, nodes)).getMessage();
        assertTrue(message.contains(word), message);
    }

    private static PeerConfig config(String node, String nodes) {
        return PeerConfig.of(new Settings(Map.of(Setting.NODE_ID, node, Setting.PEERS_NODES, nodes)));
    }

    @Test
    void onlyTheDataOfAnEarlierReleaseTakesAnyCertificate(@TempDir Path data) throws IOException {
        Settings settings = new Settings(Map.of(
                Setting.PEERS_TLS_CERTIFICATE, "c", Setting.PEERS_TLS_KEY, "k", Setting.PEERS_TLS_AUTHORITY, "a"));
        try (FileDisk disk = FileDisk.open(data)) {
            GroupCounts counts = new GroupCounts(disk);
            counts.found(NodeConfig.of(settings, counts).money());
            assertEquals(
                    NameCheck.NEWCOMERS,
                    NodeConfig.of(settings, counts).peers().tls().orElseThrow().names());

            Files.delete(data.resolve(GroupCounts.COPY));
            Files.writeString(data.resolve(GroupCounts.FILE), "money=1\n");
            assertEquals(
                    NameCheck.WARN,
                    NodeConfig.of(settings, counts).peers().tls().orElseThrow().names());
        }
    }
}
