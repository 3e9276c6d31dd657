package io.windlass.kernel.spi.queue;

import io.windlass.kernel.endpoint.Plan;
import java.util.List;
import java.util.function.Consumer;

/**
 * Transactions as the Kafka protocol defines them.
 *
 * @param <S> the state of the feature
 */
public interface TransactionCoordinator<S> {

    /** A transactional id with the producer id and the epoch that a client claims; -1 for none. */
    record Transactor(int tenant, String name, long producer, int epoch) {}

    /**
     * A transactional id with its newest transaction.
     *
     * @param state Kafka's name, such as {@code Ongoing}
     * @param beganMillis -1 if its producer has begun none
     */
    record TransactionState(Transactor transactor, String state, int timeoutMillis, long beganMillis) {}

    /**
     * Gives the id to a producer; the answer has the members {@code producer} and {@code epoch}.
     */
    Plan<S> init(Transactor asker, int timeoutMillis);

    /** Begins a transaction if need be, and adds partitions; {@code missing} takes unknown ones. */
    Plan<S> extend(
            Transactor transactor, List<Broker.NamedPartition> lanes, Consumer<List<Broker.NamedPartition>> missing);

    /**
     * Adds offsets of a group to a transaction. One that is refused may keep some, and must abort.
     */
    Plan<S> stage(Transactor transactor, ReaderGroups.MemberId member, List<ReaderGroups.Committed> offsets);

    /** Commits or aborts a transaction. */
    Plan<S> end(Transactor transactor, boolean isCommit);

    /**
     * The partitions in which open transactions have offsets of a group: at least those among
     * {@code lanes}, or all if it is empty.
     */
    Plan<S> unstable(
            ReaderGroups.GroupId group,
            List<Broker.NamedPartition> lanes,
            Consumer<List<Broker.NamedPartition>> receiver);

    /** The transactional ids with these names, or all if there are no names. */
    Plan<S> find(int tenant, List<String> names, Consumer<List<TransactionState>> receiver);

    /** The partitions that have messages of a producer's open transaction. */
    Plan<S> partitions(int tenant, long producer, Consumer<List<Broker.NamedPartition>> receiver);

    /** A producer in a partition; {@code openOffset} is the start of its open transaction there, or -1. */
    record ProducerState(
            Broker.NamedPartition lane, long producer, int epoch, int lastNumber, long lastMillis, long openOffset) {}

    /** The idempotent and transactional producers that these partitions remember. */
    Plan<S> producers(int tenant, List<Broker.NamedPartition> lanes, Consumer<List<ProducerState>> receiver);

    /** Aborts the open transaction of a producer in all partitions, and fences the producer. */
    Plan<S> abort(int tenant, long producer, int epoch);

    /** Aborts the open transactions of all tenants that no coordinator knows. */
    Plan<S> abortOrphans();
}
