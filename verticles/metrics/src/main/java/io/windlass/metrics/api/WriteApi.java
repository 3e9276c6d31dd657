package io.windlass.metrics.api;

import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.remote.Snappy;
import java.io.IOException;

/** The endpoint of remote_write 1.0, whose body is compressed with snappy. */
record WriteApi(RemoteWrite write) implements ApiHandler.Call {
    /** The largest body that is taken. */
    static final int BODY_BYTES = 8 << 20;

    /**
     * Stores the valid samples. Answers 400 if others are refused, so that the sender does not
     * retry them.
     */
    @Override
    public ApiAnswer answer(ApiRequest asked) throws IOException {
        return write.store(asked.tenant(), Snappy.decompress(asked.body()))
                .map(refusal -> ApiAnswer.text(ApiAnswer.BAD_REQUEST, refusal))
                .orElse(ApiAnswer.DONE);
    }
}
