package io.windlass.features.queue.state.topic;

/** A row whose memory is charged to a topic. */
public interface TopicRow {
    /** The {@link Topic#number}. */
    int topicNumber();
}
