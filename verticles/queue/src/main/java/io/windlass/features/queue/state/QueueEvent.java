package io.windlass.features.queue.state;

import io.windlass.kernel.record.RecordEvent;

/** The events of the queue. Numbers 0x0881 to 0x08FF, never reused. */
public interface QueueEvent extends RecordEvent<Topics> {}
