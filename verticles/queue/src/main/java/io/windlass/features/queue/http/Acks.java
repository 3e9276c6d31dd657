package io.windlass.features.queue.http;

import io.windlass.kernel.record.StoredCode;

/** The durability that a producer requests. It always gets {@link #ALL}, the strongest. */
enum Acks implements StoredCode {
    /** A majority of nodes has the messages on disk. */
    @Code(1)
    ALL,
    /** The leader has the messages. */
    @Code(2)
    LEADER,
    /** No guarantee. */
    @Code(3)
    NONE
}
