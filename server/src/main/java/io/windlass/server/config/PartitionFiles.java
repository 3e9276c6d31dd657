package io.windlass.server.config;

import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementFile;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;

/** The directory of a partition's log, and the size of its frames. */
public final class PartitionFiles {
    private static final int SEGMENT_BYTES = 256 << 20;
    private static final int SEGMENT_BYTES_MIN = 1 << 20;
    private static final long SMALL_HEAP_BYTES = 448 << 20;

    /** Large enough for frames of the full size, so that nodes of any size replicate each other. */
    private static final int SMALL_SEGMENT_BYTES = 16 << 20;

    private static final int FRAME_BYTES_MAX = 2 << 20;
    private static final int FRAMES_PER_SEGMENT_MIN = 4;
    private static final int UNSYNCED_FRAMES = 4;
    private static final int PLACEMENT_SEGMENT_BYTES = 1 << 20;

    private PartitionFiles() {}

    /** The size of a segment. A small machine gets small ones, since each is preallocated. */
    static int segmentBytes(Settings settings, long heapBytes) {
        if (!settings.isDefault(Setting.LOG_SEGMENT_BYTES)) {
            return settings.number(Setting.LOG_SEGMENT_BYTES, SEGMENT_BYTES_MIN, Integer.MAX_VALUE);
        }
        return heapBytes < SMALL_HEAP_BYTES ? SMALL_SEGMENT_BYTES : SEGMENT_BYTES;
    }

    /** The log settings of a partition with segments of {@code segmentBytes}. */
    public static LogSettings log(int partition, int segmentBytes) {
        int frame = frameBytesMax(segmentBytes);
        return new LogSettings("partitions/" + partition, partition, segmentBytes, frame, frame * UNSYNCED_FRAMES);
    }

    /** The log settings for reading a partition with any segment size. */
    public static LogSettings log(int partition) {
        return log(partition, Integer.MAX_VALUE);
    }

    /** The log of the placement, whose frames are few and small. */
    public static LogSettings placement() {
        return log(Placement.OWN_GROUP, PLACEMENT_SEGMENT_BYTES).in(PlacementFile.DIRECTORY + "/log");
    }

    static int frameBytesMax(int segmentBytes) {
        return Math.min(FRAME_BYTES_MAX, segmentBytes / FRAMES_PER_SEGMENT_MIN);
    }
}
