package io.windlass.server.chaos.storm;

import io.netty.channel.ChannelPipeline;
import java.util.Optional;
import java.util.OptionalLong;

/** The client's side of a port. */
interface Protocol {
    /**
     * The answer to a request.
     *
     * @param number the request's number, if answers may come in another order
     * @param text names the status, or the cause of a refusal
     */
    record Answer(OptionalLong number, boolean isUseful, String text) {
        static Answer inOrder(boolean isUseful, String text) {
            return new Answer(OptionalLong.empty(), isUseful, text);
        }
    }

    /** Prepares a new connection, and runs {@code onReady} once it takes requests. */
    Decoder open(ChannelPipeline pipeline, Runnable onReady);

    /** Reads the messages of one connection. */
    interface Decoder {
        /** Empty unless the message ends an answer. */
        Optional<Answer> read(Object message);
    }
}
