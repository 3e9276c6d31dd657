package io.windlass.edge.external;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line when an engine begins to fail and one when it works again. Any thread. */
public final class EngineStatus {
    private static final Logger LOG = LoggerFactory.getLogger(EngineStatus.class);

    private final String failing;
    private final String working;
    private boolean isFailing;

    /**
     * Starts in the healthy state.
     *
     * @param failing the line that is logged when it begins to fail, before the cause
     * @param working the line that is logged when it works again
     */
    public EngineStatus(String failing, String working) {
        this.failing = failing;
        this.working = working;
    }

    /** Records a failed attempt. */
    public synchronized void failed(Throwable cause) {
        if (!isFailing) {
            LOG.warn("{}: {}", failing, reason(cause));
        }
        isFailing = true;
    }

    /** Records a successful attempt. */
    public synchronized void succeeded() {
        if (isFailing) {
            LOG.info("{}", working);
        }
        isFailing = false;
    }

    /** Keeps only the first line, because the error of a batch has one line per request. */
    private static String reason(Throwable cause) {
        return Optional.ofNullable(cause.getMessage())
                .flatMap(message -> message.lines().findFirst())
                .orElse(cause.toString());
    }
}
