package io.windlass.server.it.harness;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * The log of one node in the JVM of a test, with the levels and the layout of {@code conf/logging.xml}. A thread
 * writes to the log of the thread that has made it.
 */
public final class NodeLog {
    private static final InheritableThreadLocal<NodeLog> OF_THREAD = new InheritableThreadLocal<>();

    static {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new Capture());
    }

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();

    /** Takes the lines of this thread until {@link #detach}, and for good those of the threads that it makes. */
    public void attach() {
        OF_THREAD.set(this);
    }

    public void detach() {
        OF_THREAD.remove();
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Sees each call of a logger before the levels of the tests apply. */
    private static final class Capture extends TurboFilter {
        private final LoggerContext shipped = new LoggerContext();
        private final Encoder<ILoggingEvent> layout;

        Capture() {
            JoranConfigurator configurator = new JoranConfigurator();
            configurator.setContext(shipped);
            try {
                configurator.doConfigure(
                        Project.root().resolve("conf/logging.xml").toFile());
            } catch (JoranException e) {
                throw new AssertionError(e);
            }
            var console = shipped.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stderr");
            layout = ((OutputStreamAppender<ILoggingEvent>) console).getEncoder();
        }

        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable thrown) {
            NodeLog log = level.isGreaterOrEqual(Level.INFO) ? OF_THREAD.get() : null;
            if (log == null || !shipped.getLogger(logger.getName()).isEnabledFor(level)) {
                return FilterReply.NEUTRAL;
            }
            if (format == null && thrown == null) {
                // The caller only asks whether the level is enabled.
                return FilterReply.ACCEPT;
            }
            byte[] text = layout.encode(new LoggingEvent(Logger.FQCN, logger, level, format, thrown, arguments));
            log.lines.addAll(new String(text, StandardCharsets.UTF_8).lines().toList());
            return FilterReply.NEUTRAL;
        }
    }
}
