package io.windlass.edge.cluster.relay;

/** The steps and statuses of the relay, drawn on the package's page. */
final class RelayWire {
    static final int START = 0;
    static final int MORE = 1;

    /** Ends the wait of a task, which then gives its result. */
    static final int HURRY = 2;

    static final int PENDING = 0;
    static final int PART = 1;
    static final int BUSY = 2;
    static final int FAILED = 3;

    /** Small enough that results leave room for the answers to commands on the same connection. */
    static final int PART_BYTES = 256 << 10;

    private RelayWire() {}
}
