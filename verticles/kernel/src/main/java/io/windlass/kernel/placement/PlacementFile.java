package io.windlass.kernel.placement;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The newest placement that a node has heard of, followed by its crc32c u32. A node saves a
 * placement before it acts on it.
 */
public final class PlacementFile {
    /** The directory of everything that a node keeps about the placement. */
    public static final String DIRECTORY = "placement";

    private static final String PATH = DIRECTORY + "/current";
    private static final String REMOVED = DIRECTORY + "/removed";

    private PlacementFile() {}

    /** Reads it; a damaged file counts as none, since the other nodes have the placement too. */
    public static Placement load(ReadableDisk disk) throws IOException {
        byte[] content = disk.read(PATH).orElse(new byte[0]);
        int checked = content.length - Integer.BYTES;
        boolean isSound = checked > 0 && LittleEndian.u32(content, checked) == Hashes.crc32c(content, 0, checked);
        return isSound ? Placement.decode(new Source(content)) : Placement.NONE;
    }

    /** Whether the node has a placement that it cannot read. */
    public static boolean isDamaged(ReadableDisk disk) throws IOException {
        return disk.read(PATH).isPresent() && load(disk).version() == 0;
    }

    /** Whether the node was removed from its cluster. */
    public static boolean isRemoved(ReadableDisk disk) throws IOException {
        return disk.read(REMOVED).isPresent();
    }

    static void save(Disk disk, Placement placement) throws IOException {
        byte[] bytes = placement.encode();
        disk.replace(
                PATH,
                new Sink(bytes.length + Integer.BYTES)
                        .raw(bytes)
                        .u32(Hashes.crc32c(bytes, 0, bytes.length))
                        .toBytes());
    }

    static void markRemoved(Disk disk) throws IOException {
        disk.replace(REMOVED, "This node was removed from its cluster.\n".getBytes(StandardCharsets.UTF_8));
    }
}
