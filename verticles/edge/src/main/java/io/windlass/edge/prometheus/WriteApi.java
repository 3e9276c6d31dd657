package io.windlass.edge.prometheus;

import io.windlass.edge.onward.Snappy;
import java.io.IOException;

/** The endpoint of remote_write 1.0, whose body is compressed with snappy. */
record WriteApi(RemoteWrite write) implements ApiDoor.Call {
    /** The largest body that is taken. */
    static final int BODY_BYTES = 8 << 20;

    /**
     * Stores the valid samples. Answers 400 if others are refused, so that the sender does not
     * retry them.
     */
    @Override
    public ApiAnswer answer(Asked asked) throws IOException {
        return write.store(asked.tenant(), Snappy.decompress(asked.body()))
                .map(refusal -> ApiAnswer.text(ApiAnswer.BAD_REQUEST, refusal))
                .orElse(ApiAnswer.DONE);
    }
}
