package io.windlass.kernel.rule;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A request to change state, which may be refused.
 *
 * @param <S> the state of the feature
 */
public interface Command<S> {
    /** The message number, unique across all features, never reused. */
    int type();

    /**
     * Whether the command creates something permanent, such as an account. Such commands are
     * refused first when a partition runs low on memory.
     */
    default boolean isOpening() {
        return this instanceof AddsRows;
    }

    /**
     * Whether the command frees memory or disk space, or winds up something that is under way: a
     * delete, a shorter retention, a poll, an acknowledgement, a cancellation, a refund, an expiry.
     * Such commands are admitted when the memory or the disk budget refuses all others, so a client
     * must not be able to grow the tables without bound by repeating one.
     */
    default boolean isFreeing() {
        return this instanceof FreesSpace;
    }

    /**
     * Whether the command stops harm or keeps work alive, as a revocation, a freeze, an acknowledgement or a heartbeat
     * does. Full queues keep a share for such commands.
     */
    default boolean isUrgent() {
        return isFreeing();
    }

    /** The tenant whose share of the memory has the rows that the command adds, if it names one. */
    default OptionalInt chargedTenant() {
        return OptionalInt.empty();
    }

    /** Refines {@link #isOpening} by the rows. Asked only while memory is short or tenants have caps. */
    default Growth growth(S decided) {
        return isOpening() ? Growth.NEW_ITEM : Growth.CHANGE;
    }

    /** The holder of the rows that the command adds. Asked like {@link #growth}. */
    default Optional<Holder> holder(S decided) {
        return Holder.of(chargedTenant());
    }

    /**
     * Refines {@link #isFreeing()} by the rows. A command that adds rows on its way to freeing
     * others, such as a consumer's first poll, counts as freeing only while there is a reserve.
     *
     * @param hasReserve whether its {@link #holder} may add such rows
     */
    default boolean isFreeing(S decided, boolean hasReserve) {
        return isFreeing();
    }

    /** The approximate memory use while the command is queued, in bytes. */
    default int bytes() {
        return 512;
    }

    /**
     * Prefetches the rows that {@link #decide} will read, and declares the keys it needs from
     * ageing tables (see {@link io.windlass.kernel.table.Rows#need}). Called for several commands
     * before the first is decided, so that cache misses overlap and archived rows are fetched. The
     * result has no meaning. In an ageing table, {@link #decide} may look up only keys declared
     * here or in {@link #touchBehind}.
     */
    default long touch(S state) {
        return 0;
    }

    /**
     * The second prefetch pass: loads the rows referenced by the rows that {@link #touch} loaded.
     */
    default long touchBehind(S state) {
        return 0;
    }

    /** Writes the canonical form that {@link MessageType#read} of this type reads. */
    void write(Sink sink);

    /**
     * Decides the outcome, checking for refusals in their published order. Reads rows by key,
     * changes nothing. Deterministic.
     *
     * @param moment the current time, and the sequence that the first event would get
     */
    Outcome<S> decide(S state, Moment moment);

    /**
     * Whether a follower may forward it in one call with the commands of other clients. Its answer must come with its
     * frame.
     */
    default boolean isBatchable() {
        return false;
    }

    /** Whether its outcome may take many frames, so that a follower waits longer for the leader's answer. */
    default boolean isLong() {
        return false;
    }

    /** Whether the plan of its intent runs in a group of one partition too. */
    default boolean isAlwaysPlanned() {
        return false;
    }

    /**
     * Whether the command ends work that is in flight between partitions. Only those are decided while a split drains.
     */
    default boolean isContinuation() {
        return false;
    }
}
