package io.windlass.edge.overload;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kinds of work that a node sheds. Each is counted, and logged with its remedy at most once a minute. The counts
 * are process-wide. Any thread.
 */
@SuppressWarnings("ImmutableEnumChecker") // The counts are those of the process.
public enum Shed {
    /** A TLS handshake that has not begun. */
    HANDSHAKES("TLS handshakes", "let clients keep their connections open, or end TLS at a proxy"),
    /** A request whose large body has not been parsed. */
    BODIES("large requests", "send fewer batches at once, give clients a longer timeout, or add processors"),
    /** A report, a read of history or a request to metrics that has not begun. */
    QUERIES("queries", "send fewer reports and queries at once, give clients a longer timeout, or add nodes"),

    /** A command, a batch or a read for a group whose queue is full. */
    COMMANDS("commands", "keep fewer commands in flight, obey Retry-After, or send batches"),

    /** A large answer, or the start of a download, while unread answers fill their memory. */
    REPLIES("large answers", "find the clients that do not read, or raise replies in memory.parts"),
    /** A WebSocket, an event stream or a download of a user who has too many. */
    USER_STREAMS("streams of one user", "let the app close the streams that it does not need"),
    /** A connection beyond the limits, or a stream within their last eighth. */
    CONNECTIONS("connections", "raise http.connections or http.address.connections, or add nodes");

    private static final Logger LOG = LoggerFactory.getLogger(Shed.class);
    private static final long LOG_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int ABANDONED_PER_WARNING = 100;

    private final String subject;
    private final String remedy;
    private final LongAdder count = new LongAdder();
    private final AtomicLong nextLogNanos = new AtomicLong(System.nanoTime());

    Shed(String subject, String remedy) {
        this.subject = subject;
        this.remedy = remedy;
    }

    /** Registers the counters in {@code registry}. */
    public static void register(MeterRegistry registry) {
        for (Shed shed : values()) {
            FunctionCounter.builder("windlass.shed", shed.count, LongAdder::sum)
                    .description("Work that was refused or dropped before it began, to keep the node useful")
                    .tag("work", shed.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    /** The count since the process started. */
    public long sum() {
        return count.sum();
    }

    /** Counts work whose client has left. A few such clients are no overload, so they are not worth a warning. */
    public void addAbandoned() {
        if (count.sum() % ABANDONED_PER_WARNING == ABANDONED_PER_WARNING - 1) {
            add();
        } else {
            count.increment();
        }
    }

    /** Counts one piece of work. */
    public void add() {
        count.increment();
        long now = System.nanoTime();
        long due = nextLogNanos.get();
        if (now - due >= 0 && nextLogNanos.compareAndSet(due, now + LOG_NANOS)) {
            LOG.warn("the node sheds {}, {} since its start: {}", subject, count.sum(), remedy);
        }
    }
}
