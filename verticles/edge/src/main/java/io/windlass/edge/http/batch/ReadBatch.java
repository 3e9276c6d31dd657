package io.windlass.edge.http.batch;

import io.vertx.core.buffer.Buffer;

/** A parsed batch that was sent as one JSON object. */
interface ReadBatch {
    /** The number of items. */
    int count();

    /**
     * Submits its commands.
     *
     * @param onDone called on the connection's event loop when every item has its answer
     */
    void call(Runnable onDone);

    /** The position of the batch, formatted for clients. */
    String position();

    /** One JSON object with all results. */
    Buffer results();
}
