package io.windlass.metrics.tsdb;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** A topic of a message queue that buffers samples before the store. Used by one worker. */
public interface SampleTopic extends Closeable {
    /** The consumer group that all nodes of a cluster share. */
    String GROUP = "windlass-metrics";

    /** The time for which {@link #poll} waits for a message. */
    int WAIT_MILLIS = 500;

    /**
     * A message of the topic.
     *
     * @param timeMillis when it was sent; the time of samples that have none
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Message(byte[] value, long timeMillis) {}

    /** The name of the topic. */
    String name();

    /** Returns the next messages. They are delivered again unless {@link #commit} follows. */
    List<Message> poll() throws IOException;

    /** Acknowledges the messages of the last poll. */
    void commit() throws IOException;
}
