package io.windlass.edge.binary;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.windlass.edge.listener.AnswerTimes;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counters and timers of the binary port, by frame type. Any thread. */
public final class BinaryMeters {
    private static final List<FrameType> REQUESTS =
            List.of(FrameType.HELLO, FrameType.CALL, FrameType.TRANSFERS, FrameType.SCORES, FrameType.RESOLVE);

    private final Map<FrameType, LongAdder> frames = new EnumMap<>(FrameType.class);
    private final Map<FrameType, Timer> times = new EnumMap<>(FrameType.class);
    private final Map<ProtocolError, LongAdder> errors = new EnumMap<>(ProtocolError.class);
    private final LongAdder items = new LongAdder();

    /** Registers the meters in {@code registry}. */
    public BinaryMeters(MeterRegistry registry) {
        for (FrameType type : REQUESTS) {
            LongAdder count = new LongAdder();
            frames.put(type, count);
            FunctionCounter.builder("windlass.binary.frames", count, LongAdder::sum)
                    .description("Frames received from clients")
                    .tag("type", type.name())
                    .register(registry);
            times.put(
                    type,
                    AnswerTimes.timer("windlass.binary.latency")
                            .description("Latency from the last byte of a frame to its response")
                            .tag("type", type.name())
                            .register(registry));
        }
        for (ProtocolError error : ProtocolError.values()) {
            LongAdder count = new LongAdder();
            errors.put(error, count);
            FunctionCounter.builder("windlass.binary.errors", count, LongAdder::sum)
                    .description("Connections that ended with an error")
                    .tag("error", error.name())
                    .register(registry);
        }
        FunctionCounter.builder("windlass.binary.items", items, LongAdder::sum)
                .description("Items in the frames received from clients")
                .register(registry);
    }

    /** Counts a received frame with {@code count} items. */
    void came(FrameType type, int count) {
        frames.get(type).increment();
        items.add(count);
    }

    /** Records a request's latency; {@code startNanos} is from {@code System.nanoTime}. */
    void answered(FrameType type, long startNanos) {
        times.get(type).record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
    }

    /** Counts a connection closed by a protocol error. */
    void ended(ProtocolError error) {
        errors.get(error).increment();
    }
}
