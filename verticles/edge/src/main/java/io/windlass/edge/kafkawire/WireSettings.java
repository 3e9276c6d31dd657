package io.windlass.edge.kafkawire;

import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.ConnectionBounds;
import io.windlass.edge.listener.TlsFiles;
import java.util.Optional;

/**
 * The address and the limits of the port for Kafka's clients.
 *
 * @param address where to listen
 * @param tls the certificate, if the port speaks TLS and nothing else
 * @param connections how many may be open, together with those of other ports
 * @param transactionMillisMax the longest time-out that a producer may ask for
 */
public record WireSettings(
        Address address, Optional<TlsFiles> tls, ConnectionBounds connections, int transactionMillisMax) {
    static final int PROTOCOL = 4;
}
