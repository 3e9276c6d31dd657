package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordCommand;

/** The commands of the queue. Numbers 0x0801 to 0x087F, never reused. */
public interface QueueCommand extends RecordCommand<Topics> {}
