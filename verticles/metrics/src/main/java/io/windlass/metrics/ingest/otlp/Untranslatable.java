package io.windlass.metrics.ingest.otlp;

/** A well-formed data point that has no series; its neighbours are kept. */
final class Untranslatable extends RuntimeException {
    private static final long serialVersionUID = 1;

    Untranslatable(String reason) {
        super(reason, null, false, false);
    }
}
