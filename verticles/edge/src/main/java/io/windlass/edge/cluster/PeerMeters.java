package io.windlass.edge.cluster;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.windlass.edge.listener.AnswerTimes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counts the traffic to and from one peer. Any thread. */
final class PeerMeters {
    private final LongAdder sentFrames = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedFrames = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder dropped = new LongAdder();
    private final Timer roundTrip;

    /** Registers the meters, tagged with the peer's name. */
    PeerMeters(MeterRegistry registry, String node) {
        count(registry, node, "windlass.peer.sent", sentFrames, "Frames sent to a node");
        count(registry, node, "windlass.peer.sent.bytes", sentBytes, "Bytes sent to a node");
        count(registry, node, "windlass.peer.received", receivedFrames, "Frames received from a node");
        count(registry, node, "windlass.peer.received.bytes", receivedBytes, "Bytes received from a node");
        count(registry, node, "windlass.peer.dropped", dropped, "Frames dropped because the queue was full");
        roundTrip = AnswerTimes.timer("windlass.peer.roundtrip")
                .description("Round-trip time of a ping")
                .tag("node", node)
                .register(registry);
    }

    /** Counts a sent frame. */
    void sent(int bytes) {
        sentFrames.increment();
        sentBytes.add(bytes);
    }

    /** Counts a received frame. */
    void received(int bytes) {
        receivedFrames.increment();
        receivedBytes.add(bytes);
    }

    /** Counts a dropped frame. */
    void dropped() {
        dropped.increment();
    }

    /** Records the round-trip time of a ping. */
    void returned(long nanos) {
        roundTrip.record(nanos, TimeUnit.NANOSECONDS);
    }

    private static void count(MeterRegistry registry, String node, String name, LongAdder count, String what) {
        FunctionCounter.builder(name, count, LongAdder::sum)
                .description(what)
                .tag("node", node)
                .register(registry);
    }
}
