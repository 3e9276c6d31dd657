package io.windlass.edge.binary;

import java.time.Duration;

/**
 * The timeouts of a binary connection.
 *
 * @param hello from the opening of a connection to the end of its first frame
 * @param frame from a frame's first byte to its last; extended by one second per KiB received
 * @param idle without a frame and without a request in flight
 */
public record BinaryTimes(Duration hello, Duration frame, Duration idle) {}
