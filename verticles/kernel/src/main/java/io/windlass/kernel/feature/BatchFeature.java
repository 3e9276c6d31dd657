package io.windlass.kernel.feature;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** A feature that prepares its batches. */
public interface BatchFeature<S> extends Feature<S> {
    /**
     * The steps that take the place of the {@link Verb.Intent#spread plans} of a batch's items,
     * before their commands are submitted together. Used in a group of several partitions.
     *
     * @param intents the items that have a plan, by their index
     * @param first the number of the group's lowest partition
     * @param onRefused gets the answer of each item that must not be submitted
     */
    Plan<S> beforeBatch(Map<Integer, Verb.Intent<S>> intents, int first, ObjIntConsumer<Answer> onRefused);

    /** Present if the {@code Idempotency-Key} of a batch must not supply the ids of other items later. */
    default Optional<KeyBinding<S>> keyBinding() {
        return Optional.empty();
    }

    /** Makes the command that stores the hash of a batch's items under its key, and is refused for another hash. */
    @FunctionalInterface
    interface KeyBinding<S> {
        Verb.Intent<S> bind(int tenant, String key, Id128 items);
    }
}
