package io.windlass.edge.external.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.FreePort;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlaintextCheckTest {
    @ParameterizedTest
    @CsvSource({"15030300020250, speaks TLS", "485454502f312e31, does not speak the protocol of Kafka"})
    void aServerOfAnotherProtocolGetsNoClient(String answer, String message) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String servers = "127.0.0.1:" + FreePort.next() + ", 127.0.0.1:" + server.getLocalPort();
            CompletableFuture<KafkaException> refusal = CompletableFuture.supplyAsync(
                    () -> assertThrows(KafkaException.class, new KafkaSettings(servers, "t", Map.of())::producer));
            try (Socket client = server.accept()) {
                client.getOutputStream().write(HexFormat.of().parseHex(answer));

                assertTrue(refusal.join().getMessage().contains(message), refusal.join()::getMessage);
            }
        }
    }

    @Test
    void propertiesAddToTheSettingsThatTheClientReliesOn() {
        Map<String, String> properties =
                Map.of("security.protocol", "SASL_SSL", "acks", "0", "sasl.jaas.config", "made-up");
        KafkaSettings settings = new KafkaSettings("127.0.0.1:9", "t", properties);

        assertEquals("SASL_SSL", settings.producer().get("security.protocol"));
        assertEquals("all", settings.producer().get("acks"));
        assertFalse(settings.toString().contains("made-up"));
    }
}
