package io.windlass.edge.external.kafka;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;

/**
 * Checks that a broker speaks Kafka's protocol without TLS. Kafka's clients take the first four
 * bytes of any answer for a length, and allocate 336 MiB for a TLS alert (KIP-498).
 */
final class PlaintextCheck {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int ANSWER_BYTES_MAX = 1 << 20;
    private static final int TLS_ALERT = 0x1503;

    /** ApiVersions in version 0, without a client id; every broker answers it before a login. */
    private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

    private PlaintextCheck() {}

    /** Asks the first reachable one of {@code servers}, a list of {@code host:port}. */
    static void run(String servers) {
        String trouble = "";
        for (String server : servers.split("\\s*,\\s*", -1)) {
            try {
                if (!server.isBlank()) {
                    check(server.strip());
                    return;
                }
            } catch (IOException | IllegalArgumentException unreachable) {
                trouble = server + ": " + unreachable;
            }
        }
        throw new KafkaException("no broker of kafka.servers answers; " + trouble);
    }

    private static void check(String server) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(Utils.getHost(server), Utils.getPort(server)), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(REQUEST);
            int length = new DataInputStream(socket.getInputStream()).readInt();
            if (length >>> Short.SIZE == TLS_ALERT) {
                throw new KafkaException(server + " speaks TLS: set security.protocol in the file kafka.properties");
            }
            if (length < 0 || length > ANSWER_BYTES_MAX) {
                throw new KafkaException(server + " does not speak the protocol of Kafka");
            }
        }
    }
}
