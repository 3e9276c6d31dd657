package io.windlass.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.windlass.edge.listener.Address;
import io.windlass.server.it.harness.Project;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The settings that a node in a container gets. */
class ContainerSettingsTest {
    private static final Path FILES = Project.root().resolve("server/src/main/package/container");

    @Test
    void eachNodeOfTheComposeFileIsAPeerUnderTheNameOfItsService() throws IOException {
        JsonNode compose =
                new YAMLMapper().readTree(FILES.resolve("compose.yaml").toFile());
        for (Map.Entry<String, JsonNode> service : compose.path("services").properties()) {
            if (service.getValue().has("profiles")) {
                continue;
            }
            Map<String, String> variables = new HashMap<>();
            for (JsonNode some :
                    List.of(compose.path("x-settings"), service.getValue().path("environment"))) {
                some.properties()
                        .forEach(one ->
                                variables.put(one.getKey(), one.getValue().asText()));
            }
            assertPeer(service.getKey(), service.getKey(), variables);
            String authority =
                    compose.at("/services/certify/volumes/0").asText().split(":", 2)[0];
            service.getValue()
                    .path("volumes")
                    .forEach(one -> assertFalse(one.asText().startsWith(authority + ":")));
        }
        assertEquals(4, compose.path("services").size());
    }

    @Test
    void eachPodIsAPeerUnderItsNameInTheHeadlessService() throws IOException {
        String[] documents = Files.readString(FILES.resolve("kubernetes.yaml")).split("\n---\n", -1);
        JsonNode set = new YAMLMapper().readTree(documents[documents.length - 1]);
        assertEquals(3, set.at("/spec/replicas").asInt());
        for (int i = 0; i < 4; i++) {
            String pod = set.at("/metadata/name").asText() + "-" + i;
            Map<String, String> variables = new HashMap<>();
            for (JsonNode one : set.at("/spec/template/spec/containers/0/env")) {
                variables.put(
                        one.path("name").asText(), one.path("value").asText(pod).replace("$(WINDLASS_NODE_ID)", pod));
            }
            assertPeer(pod, pod + "." + set.at("/spec/serviceName").asText(), variables);
        }
    }

    private static void assertPeer(String node, String host, Map<String, String> variables) {
        Settings settings = new SettingsReader()
                .environment(variables)
                .arguments(List.of("--set", "http.keys="))
                .settings();
        PeerConfig peers = PeerConfig.of(settings);
        assertEquals(node, peers.node());
        assertEquals(node.equals("windlass-3") ? 4 : 3, peers.names().size());
        assertEquals(3, peers.placement().replicas());
        assertEquals("1", settings.text(Setting.GROUPS_MONEY_PARTITIONS), "as in conf/cluster.yaml");
        assertTrue(peers.tls().orElseThrow().own().key().endsWith("/" + node + ".key"));
        assertEquals(peers.tls().orElseThrow().own().certificate(), settings.text(Setting.HTTP_TLS_CERTIFICATE));
        assertTrue(QueueConfig.of(settings, Optional.empty()).advertised().isPresent());
        assertEquals(host, peers.nodes().get(node).host());
        assertEquals(Optional.of("0.0.0.0"), peers.listenHost());
    }

    @Test
    void aPeerListensOnAnotherHostOrPortThanItsName() {
        assertEquals(Optional.of(new Address("::", 7100)), listen("[::]").listen());
        assertEquals(
                Optional.of(new Address("10.0.0.1", 7200)),
                listen("10.0.0.1:7200").listen());
        assertEquals(Optional.of("one.example"), listen("").listenHost());
        for (String wrong : List.of("::", "a:0", "a:65536", "a:b")) {
            assertThrows(SettingsException.class, () -> listen(wrong), wrong);
        }
    }

    private static PeerConfig listen(String text) {
        return PeerConfig.of(
                new Settings(Map.of(Setting.PEERS_NODES, "1=one.example:7100", Setting.PEERS_LISTEN, text)));
    }

    @Test
    void aSmallHeapGetsSmallSegmentsWithFramesOfTheUsualSize() {
        Settings usual = new Settings(Map.of());
        int small = PartitionFiles.segmentBytes(usual, 200 << 20);
        int large = PartitionFiles.segmentBytes(usual, 1 << 30);
        assertEquals(List.of(16 << 20, 256 << 20), List.of(small, large));
        assertEquals(PartitionFiles.frameBytesMax(large), PartitionFiles.frameBytesMax(small));
        Settings named = new Settings(Map.of(Setting.LOG_SEGMENT_BYTES, "268435456"));
        assertEquals(large, PartitionFiles.segmentBytes(named, 200 << 20));
    }
}
