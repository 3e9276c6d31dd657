package io.windlass.kernel.spi.queue;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.record.Since;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The topic operations that a feature offers to the Kafka protocol port. Each method builds a
 * routed command or question. A question passes its result to {@code receiver} on the partition's
 * loop before it replies; if it does so more than once, the last call counts.
 *
 * @param <S> the state of the feature
 */
public interface Broker<S> extends ReaderGroups<S>, TopicCatalog<S> {
    /** The part of {@code queue:read} that shows topics and groups, and moves no group. */
    String VIEW = "queue:view";

    /** The part that uses a consumer group, and opens no topic. */
    String GROUP = "queue:group";

    /** The time that asks {@link #offsets} for the offset of the next new message. */
    long LATEST = -1;

    /** The time that asks {@link #offsets} for the offset below which no transaction is open. */
    long STABLE = Long.MIN_VALUE;

    /** The time that asks {@link #offsets} for the offset of the oldest message. */
    long EARLIEST = -2;

    /** The time that asks {@link #offsets} for the first message with the highest timestamp. */
    long HIGHEST = -3;

    /**
     * The configuration of a topic.
     *
     * @param retentionBytes the size limit of each partition; empty if unlimited
     */
    record TopicTerms(String name, int partitions, long retentionMillis, Optional<Long> retentionBytes) {}

    /** A partition of a topic. */
    record NamedPartition(String topic, int partition) {}

    /** A fetch request for one partition. */
    record Wanted(NamedPartition lane, long offset, int bytesMax) {}

    /**
     * The limits of a fetch.
     *
     * @param bytesMin the answer waits up to {@code waitNanos} for this many bytes
     * @param bytesMax of all partitions; a larger first batch is returned nevertheless
     * @param isCommitted whether open transactions are left out
     * @param listsAborted whether the asker takes a list of aborted transactions; else their batches are left out
     */
    record FetchLimits(
            int bytesMin,
            int bytesMax,
            long waitNanos,
            boolean isCommitted,
            @Since(4) boolean listsAborted) {
        public FetchLimits(int bytesMin, int bytesMax, long waitNanos, boolean isCommitted) {
            this(bytesMin, bytesMax, waitNanos, isCommitted, true);
        }

        /** Returns a copy with other limits. */
        public FetchLimits with(int otherMin, int otherMax, long otherNanos) {
            return new FetchLimits(otherMin, otherMax, otherNanos, isCommitted, listsAborted);
        }
    }

    /**
     * The fetch result for one partition.
     *
     * @param trouble the code of a refusal, empty if there is none
     * @param start the oldest offset that is kept
     * @param end the offset that the next message gets
     * @param stableEnd the offset below which no transaction is open
     * @param batches the bytes of record batches with their offsets, in pieces that must not be
     *     modified. Direct ones are slices of mapped files, under the lease of the fetch
     * @param hasMore whether further batches did not fit into the answer
     * @param topicNumber differs between topics that have had this name in the partition's log; 0 if none was found
     */
    record Found(
            Wanted wanted,
            Optional<String> trouble,
            long start,
            long end,
            long stableEnd,
            List<ByteBuffer> batches,
            boolean hasMore,
            @Since(4) List<Aborted> aborted,
            @Since(4) int topicNumber) {}

    /** An aborted transaction, with the offset of its first batch in the answer to a fetch. */
    record Aborted(long producer, long offset) {}

    /**
     * The first message whose timestamp is at least {@code timeMillis}, which may also be {@link
     * #LATEST}, {@link #EARLIEST} or {@link #HIGHEST}. A result has the timestamp of that message,
     * and -1 for what is missing.
     */
    record TimedOffset(NamedPartition lane, long timeMillis, long offset, Optional<String> trouble) {}

    /**
     * Adds a record batch. Its answer has the member {@code results} with the {@code offset}. The
     * call checks every record, so a compressed batch needs a worker. The command keeps the bytes,
     * and may change their header. The intent of a large batch has a plan, which must run in its place.
     *
     * @return the command, or an error if {@code batch} is not a valid record batch
     */
    Read<Verb.Intent<S>> append(int tenant, NamedPartition lane, ByteBuffer batch);

    /** Reads record batches of several partitions; the results have the order of {@code wanted}. */
    Plan<S> fetch(
            int tenant, List<Wanted> wanted, FetchLimits limits, MappingLease lease, Consumer<List<Found>> receiver);

    /**
     * The route to the partition that decides the settings of a topic, or that coordinates a group.
     */
    Route route(int tenant, String name);

    /** The route to the partition that stores a partition of a topic. */
    Route route(int tenant, NamedPartition lane);

    /** Looks up offsets by time; the offsets in {@code wanted} are ignored. */
    Plan<S> offsets(int tenant, List<TimedOffset> wanted, Consumer<List<TimedOffset>> receiver);

    /** Allocates the id of an idempotent producer, returned in the member {@code producer}. */
    Verb.Intent<S> numberProducer(int tenant);

    /** The requests of transactional producers. */
    TransactionCoordinator<S> transactions();
}
