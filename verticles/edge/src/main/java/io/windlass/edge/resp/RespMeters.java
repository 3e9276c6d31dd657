package io.windlass.edge.resp;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.windlass.edge.listener.AnswerTimes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** Counters and timers of the Redis port. Any thread. */
final class RespMeters {
    private final LongAdder commands = new LongAdder();
    private final Timer times;

    /** Registers the meters in {@code registry}. */
    RespMeters(MeterRegistry registry) {
        FunctionCounter.builder("windlass.resp.commands", commands, LongAdder::sum)
                .description("Redis commands served")
                .register(registry);
        this.times = AnswerTimes.timer("windlass.resp.latency")
                .description("Latency of a pipeline of Redis commands")
                .register(registry);
    }

    /**
     * Records a run of {@code count} answered commands; {@code since} is from {@code
     * System.nanoTime}.
     */
    void answered(int count, long since) {
        commands.add(count);
        times.record(System.nanoTime() - since, TimeUnit.NANOSECONDS);
    }
}
