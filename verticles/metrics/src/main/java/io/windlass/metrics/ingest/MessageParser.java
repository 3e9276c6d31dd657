package io.windlass.metrics.ingest;

import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;

/**
 * Parses the small messages of a request into generated classes, one at a time. Two bytes may become an object, so
 * the memory for the longest message is taken first. Not thread-safe.
 */
public final class MessageParser {
    private final Arrival arrival;
    private final int expansion;
    private int longest;

    /** The method {@code parseFrom} of a generated class, which limits the depth. */
    public interface Generated<T> {
        T parseFrom(byte[] message) throws IOException;
    }

    /** Counts {@code expansion} bytes of memory for each byte of a message. */
    public MessageParser(Arrival arrival, int expansion) {
        this.arrival = arrival;
        this.expansion = expansion;
    }

    public <T> T parse(Fields message, Generated<T> type) {
        if (message.length() > longest) {
            arrival.take((long) expansion * (message.length() - longest));
            longest = message.length();
        }
        try {
            return type.parseFrom(message.toBytes());
        } catch (IOException malformed) {
            throw new WireException("the message is malformed: " + malformed.getMessage());
        }
    }
}
