package io.windlass.features.queue.state;

/** A command that deletes or consumes, and is therefore admitted when memory or disk is full. */
public interface FreeingCommand extends QueueCommand {
    @Override
    default boolean isFreeing() {
        return true;
    }
}
