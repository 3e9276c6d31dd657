package io.windlass.edge.request;

import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import java.util.function.BooleanSupplier;

/** A request that can learn that its client has left. */
public interface Abandonable {
    /**
     * Makes {@code hasLeft} the source of {@link Request#isAbandoned}. Called on the connection's
     * event loop.
     */
    void watch(BooleanSupplier hasLeft);

    /** Calls {@link #watch} if a request was read. */
    static Read<Request> watched(Read<Request> read, BooleanSupplier hasLeft) {
        if (read instanceof Read.Good<Request> good && good.value() instanceof Abandonable request) {
            request.watch(hasLeft);
        }
        return read;
    }
}
