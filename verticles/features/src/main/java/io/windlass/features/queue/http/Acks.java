package io.windlass.features.queue.http;

import io.windlass.kernel.record.StoredCode;

/** The durability that a producer requests. It always gets {@link #ALL}, the strongest. */
enum Acks implements StoredCode {
    /** A majority of nodes has the messages on disk. */
    ALL(1),
    /** The leader has the messages. */
    LEADER(2),
    /** No guarantee. */
    NONE(3);

    private final int code;

    Acks(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
