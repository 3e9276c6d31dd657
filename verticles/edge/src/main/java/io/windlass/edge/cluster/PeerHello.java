package io.windlass.edge.cluster;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.listener.Address;
import io.windlass.kernel.format.FormatFeature;
import java.nio.BufferUnderflowException;
import java.util.Optional;

/**
 * The handshake message of a connecting node. Layout: magic u32, version u16, three strings, format
 * u16, a fourth string, and the caller: host string, port u16, placed u8, and optionally the host
 * and port of its broker. Each string is prefixed
 * with its byte length (u16). The frame and the first two fields are the same in every version, and
 * appending a field needs no new version.
 *
 * @param version the protocol version
 * @param cluster the cluster's name
 * @param from the connecting node
 * @param to the node it expects to reach
 * @param format the newest event format that it can read
 * @param data the id of the cluster that its data belongs to; empty if it has no data or omits the
 *     field
 * @param caller empty from a node that expects to be in the settings of all others
 */
record PeerHello(
        int version, String cluster, String from, String to, int format, String data, Optional<Caller> caller) {
    /** The only version so far. */
    static final int VERSION = 1;

    /** The format of 0.5.0, the oldest release that this one works with. */
    static final int FORMAT_MIN = FormatFeature.OLDEST_WRITTEN;

    /** The longest payload: three names of 255 characters. */
    static final int BYTES_MAX = 4_096;

    /** The bytes "WLPN". */
    private static final int MAGIC = 0x4E504C57;

    /**
     * A node that the other one may not know.
     *
     * @param address its peer port
     * @param isPlaced whether it has a placement
     * @param broker the address that it advertises to Kafka's clients
     */
    record Caller(Address address, boolean isPlaced, Optional<Address> broker) {}

    PeerHello(int version, String cluster, String from, String to, int format, String data) {
        this(version, cluster, from, to, format, data, Optional.empty());
    }

    /** This node's hello to another one. */
    static PeerHello of(PeerSettings settings, String to, OwnData data) {
        return new PeerHello(
                VERSION,
                settings.cluster(),
                settings.node(),
                to,
                FormatFeature.NEWEST,
                data.cluster(),
                settings.advertised().map(own -> new Caller(own, data.isPlaced(), data.broker())));
    }

    /** Parses {@code payload}; empty if it is not a hello. */
    static Optional<PeerHello> read(byte[] payload) {
        Source source = new Source(payload);
        try {
            if (source.u32() != MAGIC) {
                return Optional.empty();
            }
            int version = source.u16();
            return Optional.of(
                    version == VERSION
                            ? new PeerHello(
                                    version,
                                    source.text(),
                                    source.text(),
                                    source.text(),
                                    source.u16(),
                                    source.remaining() > 0 ? source.text() : "",
                                    source.remaining() > 0 ? caller(source) : Optional.empty())
                            : new PeerHello(version, "", "", "", 0, ""));
        } catch (BufferUnderflowException tooShort) {
            return Optional.empty();
        }
    }

    private static Optional<Caller> caller(Source source) {
        return Optional.of(new Caller(
                new Address(source.text(), source.u16()),
                source.u8() == 1,
                source.remaining() > 0 ? Optional.of(new Address(source.text(), source.u16())) : Optional.empty()));
    }

    byte[] write() {
        Sink sink = new Sink(BYTES_MAX)
                .u32(MAGIC)
                .u16(version)
                .text(cluster)
                .text(from)
                .text(to)
                .u16(format)
                .text(data);
        caller.ifPresent(
                own -> sink.text(own.address().host()).u16(own.address().port()).u8(own.isPlaced() ? 1 : 0));
        caller.flatMap(Caller::broker)
                .ifPresent(broker -> sink.text(broker.host()).u16(broker.port()));
        return sink.toBytes();
    }

    /** The reason why a node with these settings refuses the greeting; empty if it accepts it. */
    Optional<String> refusal(PeerSettings settings) {
        if (version != VERSION) {
            return Optional.of("version " + version + " of the protocol, this is " + VERSION);
        }
        if (!cluster.equals(settings.cluster())) {
            return Optional.of("cluster " + cluster + ", this is " + settings.cluster());
        }
        if (!to.equals(settings.node())) {
            return Optional.of("looks for node " + to + ", this is " + settings.node());
        }
        if (from.equals(to)) {
            return Optional.of("node " + from + " is this one: choose another node.id");
        }
        return Optional.empty();
    }
}
