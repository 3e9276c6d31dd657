package io.windlass.kernel.endpoint;

import java.util.Optional;

/** Packed commands that may need other partitions before they are routed. */
public interface PlannedCommands<S> {
    /**
     * The steps that have to run before the commands are routed in a group of several partitions.
     * They may answer commands; if they end without success, all commands get that answer.
     *
     * @param first the number of the group's lowest partition
     */
    default Optional<Plan<S>> before(int partitions, int first) {
        return Optional.empty();
    }

    /** Adapts the commands to the tables that the edge knows, ahead of {@link #before}. */
    default void adapt(SharedTable.Source edge) {}

    /**
     * Runs the guards of the commands, ahead of all else and in any group. It answers the commands that they refuse.
     */
    default Optional<Plan<S>> guard() {
        return Optional.empty();
    }

    /** Names the sender to the guards, on the node that has taken the commands. */
    default void sentBy(Principal sender) {}
}
