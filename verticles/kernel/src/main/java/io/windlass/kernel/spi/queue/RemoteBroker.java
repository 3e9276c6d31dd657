package io.windlass.kernel.spi.queue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.Broker.TopicTerms;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** A Kafka cluster that stores the topics of the queue in place of the node's logs. Any thread. */
public interface RemoteBroker {
    /**
     * Runs blocking work on a worker. One of the two callbacks is called, once, on any thread.
     *
     * @param onFailure takes the answer for the client if Kafka refuses or does not respond
     */
    <T> void call(Function<Session, T> work, Consumer<T> onResult, Consumer<Answer> onFailure);

    /** Runs a task after a delay, on any thread. */
    void schedule(Runnable task, long delayNanos);

    /** A message for a partition. */
    record Outgoing(int partition, KeyedValue content) {}

    /**
     * Messages that were read.
     *
     * @param messages by offset; compaction and transactions leave gaps
     * @param next the offset to continue with
     */
    record Fetched(SortedMap<Long, KeyedValue> messages, long next) {}

    /** The blocking operations. An exception ends the work and becomes its failure. */
    interface Session {
        /** The names of all topics. */
        List<String> names();

        /** The number of partitions of a topic, 0 if it does not exist. */
        int partitions(String topic);

        /** The named topics, without those that do not exist. */
        List<TopicTerms> describe(List<String> names);

        /** Creates a topic, or adds partitions and sets its retention. */
        void put(TopicTerms topic);

        /** Deletes a topic. */
        void delete(String topic);

        /** The bytes that each partition of a topic takes on a broker's disk. */
        Map<Integer, Long> sizes(String topic);

        /** Sends messages and returns their offsets when all in-sync replicas have them. */
        List<Long> send(String topic, List<Outgoing> messages);

        /**
         * The offsets at a time, at {@link Broker#EARLIEST} or {@link Broker#LATEST}; -1 for none.
         */
        Map<NamedPartition, Long> offsets(List<NamedPartition> lanes, long timeMillis);

        /**
         * Reads up to {@code limit} messages, and about 1 MiB, of the offsets {@code [from, to)}.
         */
        Fetched read(NamedPartition lane, long from, long to, int limit);

        /** The committed offsets of a consumer group. */
        Map<NamedPartition, Long> committed(String group);

        /** Commits offsets of a consumer group that has no members in Kafka. */
        void commit(String group, Map<NamedPartition, Long> offsets);
    }
}
