package io.windlass.kernel.partition;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.Uploads;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.query.LoggedEvents;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The entry point through which protocols reach the node's partitions. Called from any event loop.
 */
public interface Service extends Published {
    /**
     * Serves a request whose fields have been read.
     *
     * @param onReply called exactly once, on the loop that made the call
     */
    <S> void call(Feature<S> feature, Verb<S> verb, Request request, Consumer<Reply> onReply);

    /**
     * Submits the valid requests to one endpoint as independent commands: one message to each
     * partition, one back. Also called from a worker of the loop.
     *
     * @param onReplies called exactly once, on the loop that made the call, with a reply for each
     *     request in the order of the requests
     */
    <S> void callAll(
            Feature<S> feature, Verb.Submit<S> verb, List<Read<Request>> requests, Consumer<List<Reply>> onReplies);

    /** Whether this node has the shared tables of a feature's group. */
    default boolean knows(Feature<?> feature) {
        return false;
    }

    /** Whether the packed commands of a feature may carry {@linkplain PackedCommands#claims claims} now. */
    default boolean takesClaims(Feature<?> feature, boolean isBatch) {
        return false;
    }

    /**
     * Runs a plan whose first command carries the claim of its key. The answer is {@link KeyClaim#ALONE} if it cannot,
     * and then nothing has changed. Call it only if the service {@link #takesClaims}.
     */
    default <S> void callClaiming(Feature<S> feature, Plan<S> plan, KeyClaim claim, Consumer<Reply> onReply) {
        onReply.accept(Reply.of(KeyClaim.ALONE));
    }

    /**
     * Submits {@linkplain PackedCommands#areSingle single requests}; none waits for a partition that it does not need.
     *
     * @param onDone called once with each index, on the loop that made the call
     */
    default <S> void callEach(Feature<S> feature, PackedCommands<S> packed, IntConsumer onDone) {
        callPacked(feature, packed, () -> IntStream.range(0, packed.count()).forEach(onDone));
    }

    /**
     * Submits packed commands: one message to each partition, one back. Also called from a worker
     * of the loop.
     *
     * @param onDone called exactly once, on the loop that made the call, when every command has its
     *     result
     */
    <S> void callPacked(Feature<S> feature, PackedCommands<S> packed, Runnable onDone);

    /** The same for commands that are refused if their client has left when their turn comes. */
    default <S> void callPacked(
            Feature<S> feature, PackedCommands<S> packed, BooleanSupplier hasLeft, Runnable onDone) {
        callPacked(feature, packed, onDone);
    }

    /**
     * Asks a partition.
     *
     * @param onReply called exactly once, on the loop that made the call
     */
    <S> void ask(Feature<S> feature, Verb.Inquiry<S> inquiry, Consumer<Reply> onReply);

    /**
     * Watches a partition, after {@link #call} has accepted the same request.
     *
     * @param onNews called on the loop that made the call, first with the full state; not again
     *     before {@link Watch#next}
     */
    default <S> Watch watch(
            Feature<S> feature, Verb.Watching<S> watching, Request request, Consumer<List<Document>> onNews) {
        throw new Invariant("nothing can be watched here");
    }

    /** The way of uploads whose partition this node lacks. */
    default Uploads uploads() {
        return (feature, route, request) -> Optional.empty();
    }

    /** The service for clients that stay connected. */
    default DeskFinder desks() {
        return DeskFinder.NONE;
    }

    /**
     * Whether every command of {@code feature} would be refused as overloaded now. A hint for
     * shedding requests before parsing them; may be called on any thread. Batches are refused first.
     */
    boolean isFull(Feature<?> feature, boolean isBatch);

    /** The ends of the logs of a feature's partitions, by ascending number; none before they are served. */
    default List<Tail> tails(Feature<?> feature) {
        return List.of();
    }

    /** Committed events of one partition, for one reader off its loop. */
    interface Frames {
        int partition();

        /** The time of an event; {@link Long#MAX_VALUE} if it is not here. */
        long timeNanos(long sequence);

        /**
         * Passes over up to {@code max} events of one frame from {@code sequence} on, and decodes those of the feature
         * whose type is wanted.
         *
         * @return the number of all of them; 0 if the first is not here
         */
        <S> int read(
                Feature<S> feature,
                long sequence,
                int max,
                IntPredicate isWanted,
                Consumer<LoggedEvents.Logged<S>> reader);

        /** Gives {@code reader} the committed rows on the partition's loop, again if it lacks archived ones. */
        <S> void withState(Feature<S> feature, Consumer<S> reader, Consumer<Boolean> onEnd);
    }

    /** The newest committed frames of this node's replica, without gaps. Any thread. */
    interface Tail extends Frames {
        /** The sequence of the newest committed event. */
        long newest();

        /** The events of {@code writer}, this partition or an ancestor, up to {@code last}. Its reads block. */
        Frames fromFiles(int writer, long last);

        /** Keeps new frames as far as {@code memory} allows, and runs {@code onChange} on the partition's loop. */
        void open(MemoryPool memory, Runnable onChange);

        /** Drops the frames, and keeps no more. */
        void close();

        /** The sequence after which it has all events; {@link Long#MAX_VALUE} without a readable replica. */
        long start();

        /** Drops the frames that end at or before {@code sequence}. */
        void trim(long sequence);
    }
}
