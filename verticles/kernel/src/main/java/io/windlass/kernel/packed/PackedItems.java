package io.windlass.kernel.packed;

import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Command;
import java.util.Optional;

/**
 * Packed commands built from the items of a batch. Each can be converted to an equivalent command
 * object without reading any rows.
 *
 * @param <S> the state of the feature
 */
public non-sealed interface PackedItems<S> extends PackedCommands<S> {
    /** A command as an object. */
    Command<S> command(int index);

    /** The codec of the items at {@code indexes}; empty if they travel to another node as objects. */
    default Optional<ItemCodec> codec(int[] indexes) {
        return Optional.empty();
    }

    @Override
    default Read<Command<S>> command(S state, int index) {
        return Read.good(command(index));
    }

    @Override
    default long prefetch(S state, int[] group) {
        long touched = 0;
        for (int index : group) {
            touched += command(index).touch(state);
        }
        for (int index : group) {
            touched += command(index).touchBehind(state);
        }
        return touched;
    }
}
