package io.windlass.features.queue.state;

import io.windlass.kernel.rule.FreesSpace;

/** A command that deletes or consumes, and is therefore admitted when memory or disk is full. */
public interface FreeingCommand extends QueueCommand, FreesSpace {}
