package io.windlass.edge.http.batch;

import io.vertx.core.buffer.Buffer;
import io.windlass.kernel.packed.KeyClaim;

/** A parsed batch: one JSON object, or consecutive lines of NDJSON. */
interface ReadBatch extends BatchReader.Items {

    /** Adds a plain and valid line; false for any other. */
    default boolean scanLine(byte[] line) {
        return false;
    }

    /**
     * Submits its commands.
     *
     * @param onDone called on the connection's event loop when every item has its answer
     */
    void call(Runnable onDone);

    /** Lets its commands carry the claim of its key; false if they cannot. */
    default boolean carry(KeyClaim claim) {
        return false;
    }

    /** Whether a batch that has carried a claim needs no further note; see {@link KeyUse#isLast}. */
    default boolean isLast() {
        return false;
    }

    /** The position of the batch, formatted for clients. */
    String position();

    /** One JSON object with all results. */
    Buffer results();

    /** All results as NDJSON. */
    Buffer lines();
}
