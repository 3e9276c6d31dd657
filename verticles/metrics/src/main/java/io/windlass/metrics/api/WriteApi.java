package io.windlass.metrics.api;

import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.tsdb.NoRoomException;
import java.io.IOException;

/** The endpoint of remote_write 1.0, whose body is compressed with snappy. */
record WriteApi(RemoteWrite write) implements ApiHandler.Call {
    /** The largest body that is taken. */
    static final int BODY_BYTES = 8 << 20;

    static final int TOO_LARGE = 413;
    static final int UNSUPPORTED_TYPE = 415;
    static final int UNAVAILABLE = 503;
    static final int INSUFFICIENT_STORAGE = 507;

    /**
     * Stores the valid samples. Answers 400 if others are refused, so that the sender does not
     * retry them. Answers 507 or 503 if the disk or the memory lacks room, so that it does.
     */
    @Override
    public ApiAnswer answer(ApiRequest asked) throws IOException {
        if (asked.parameters().header(Parameters.TYPE).contains("io.prometheus.write.v2.")) {
            return ApiAnswer.text(UNSUPPORTED_TYPE, "this is remote_write 2.0: have the sender use 1.0");
        }
        try {
            return write.store(asked.tenant(), asked.body())
                    .map(refusal -> ApiAnswer.text(ApiAnswer.BAD_REQUEST, refusal))
                    .orElse(ApiAnswer.DONE);
        } catch (NoRoomException full) {
            return refused(full);
        }
    }

    static ApiAnswer refused(NoRoomException full) {
        return ApiAnswer.text(full.isOfDisk() ? INSUFFICIENT_STORAGE : UNAVAILABLE, full.getMessage());
    }
}
