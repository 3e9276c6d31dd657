package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A feature whose commands wait for a passing state, instead of logging an outcome that it has caused. They wait in the
 * leader's memory, so neither the log nor a replay knows of it. Subjects are compared with {@code equals}.
 *
 * @param <S> the state of the feature
 */
public interface WaitingFeature<S> extends Feature<S> {
    /** The subjects that a command takes from. It waits behind earlier commands that take from one of them. */
    List<?> sources(Command<S> command, S decided);

    /** The subjects that a command gives to. */
    List<?> targets(Command<S> command);

    /** Whether a command that would log nothing also waits behind those with its sources. */
    default boolean ordersUnlogged() {
        return false;
    }

    /** Whether even commands that succeed may have to wait now. */
    boolean isLocked(S decided);

    /**
     * A condition that holds while a command has to wait; empty if it need not. It is checked after each commit.
     *
     * @param outcome the last event that the command would log
     * @param awaited the targets of the commands that wait already
     */
    Optional<BooleanSupplier> obstacle(Command<S> command, Event<S> outcome, S decided, S committed, Set<?> awaited);
}
