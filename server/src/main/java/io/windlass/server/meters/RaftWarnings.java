package io.windlass.server.meters;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.slf4j.Marker;

/**
 * Counts the warnings of the Raft library, whether {@code conf/logging.xml} has them printed or
 * not. They report individual late messages, hundreds per election.
 */
public final class RaftWarnings extends TurboFilter {
    private static final String LIBRARY = "io.microraft.";

    private final Counter warnings;

    private RaftWarnings(Counter warnings) {
        super();
        this.warnings = warnings;
    }

    /** Starts counting the warnings logged in {@code context}. */
    public static void count(LoggerContext context, MeterRegistry registry) {
        Counter warnings = Counter.builder("windlass_raft_warnings")
                .description("Warnings of the Raft library, which are not printed")
                .register(registry);
        context.addTurboFilter(new RaftWarnings(warnings));
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] params, Throwable thrown) {
        if (level == Level.WARN && logger.getName().startsWith(LIBRARY)) {
            warnings.increment();
        }
        return FilterReply.NEUTRAL;
    }
}
