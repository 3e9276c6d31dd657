package io.windlass.kernel.ports;

import java.util.List;

/**
 * The last frame that a partition has already applied when it starts.
 *
 * @param index the frame's index in the log, 0 if nothing is known
 * @param sequence the sequence of the frame's last event
 * @param place the frame's location
 * @param segments the segments up to that frame, which must exist
 */
public record StartPoint(long index, long sequence, FrameLocation place, List<Long> segments) {
    /** Nothing is known: the whole log is read. */
    public static final StartPoint BEGINNING = new StartPoint(0, 0, new FrameLocation(1, 0), List.of());
}
