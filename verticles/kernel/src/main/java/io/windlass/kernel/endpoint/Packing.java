package io.windlass.kernel.endpoint;

import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.packed.ItemTexts;
import io.windlass.kernel.packed.PackedItems;

/**
 * Packs the items of a batch as they are parsed, so that a typical item reaches its partition
 * without an allocation. Not thread-safe.
 *
 * @param <S> the state of the feature
 */
public interface Packing<S> {
    /** Begins a batch. */
    @FunctionalInterface
    interface Opener<S> {
        /**
         * Creates an empty packing.
         *
         * @param around the tenant and the shared tables
         * @param texts the items' fields, indexed as in the item endpoint
         * @param outcomes receives the outcomes of the commands
         */
        Packing<S> open(Around around, ItemTexts texts, ItemOutcomes outcomes);
    }

    /** The context shared by all items of a batch. */
    interface Around {
        /** The tenant of the caller's key. */
        int tenant();

        /** See {@link Request#shared}. */
        <T extends SharedTable> T shared(Class<T> type);
    }

    /**
     * Packs the current item, all of whose fields are in the {@link ItemTexts}. Returns false and
     * adds nothing if the item is invalid or needs the normal reader.
     */
    boolean add();

    /** Adds a command that the normal reader parsed. */
    void add(Verb.Intent<S> intent);

    /** Adds a placeholder, so that command indexes keep matching item indexes. */
    void skip();

    /** The commands added so far. */
    PackedItems<S> packed();
}
