package io.windlass.edge.kafkawire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator of clients that send what is not served, once for each. Used on one event
 * loop.
 */
final class RefusedVersions {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedVersions.class);
    private static final int LINES_MAX = 200;
    private static final int NAME_BYTES_MAX = 64;

    /** The place of the client id in every header that has one. */
    private static final int CLIENT_AT = 8;

    private final Set<String> told = new HashSet<>();

    /**
     * Logs a refusal, and returns its reason.
     *
     * @param api null if no version of the request is served
     */
    String refuse(ByteBuffer frame, short number, short version, WireApi api) {
        String why = "the Kafka client \""
                + client(frame)
                + "\" sent "
                + (ApiKeys.hasId(number) ? ApiKeys.forId(number).name : "request " + number)
                + " of version "
                + version
                + (api == null
                        ? ", which is not served"
                        : "; versions " + api.oldest() + " to " + api.newest() + " are served");
        if (told.size() < LINES_MAX && told.add(why)) {
            LOG.warn("{}", why);
        }
        return why;
    }

    private static String client(ByteBuffer frame) {
        int start = CLIENT_AT + Short.BYTES;
        if (frame.limit() < start) {
            return "";
        }
        int length = Math.max(0, Math.min(frame.getShort(CLIENT_AT), Math.min(NAME_BYTES_MAX, frame.limit() - start)));
        return StandardCharsets.UTF_8
                .decode(frame.slice(start, length))
                .toString()
                .replaceAll("[^ -~]|\"", "?");
    }
}
