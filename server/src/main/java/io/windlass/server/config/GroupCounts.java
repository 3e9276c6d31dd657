package io.windlass.server.config;

import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;

/**
 * The number of partitions of each group, stored in the data directory at first start, because
 * changing it would route ids to different partitions.
 */
public final class GroupCounts {
    /** The name of the file in a data directory. */
    public static final String FILE = "groups";

    /** The first line of a new file: a comment, so that earlier versions still read the file. */
    private static final String RETENTION = "# retention by default\n";

    /** The second line of a new file, which the first two releases did not write. */
    private static final String OWNER = "# tenant 0 owns the node\n";

    /** The line that marks the data of a drill, and so its backups too. */
    public static final String DRILL = "# drill: sends nothing out\n";

    private final Disk disk;

    public GroupCounts(Disk disk) {
        this.disk = disk;
    }

    /**
     * The numbers of the partitions of all groups in a data directory, or none if {@code disk} is
     * not a data directory.
     *
     * @throws IOException if it has a group that this version does not know
     */
    public static List<Integer> partitions(ReadableDisk disk) throws IOException {
        Properties kept = kept(disk);
        if (!kept.stringPropertyNames().stream()
                .allMatch(name -> GroupKind.named(name).isPresent())) {
            throw new IOException("this version does not know all groups in the data directory: "
                    + new TreeSet<>(kept.stringPropertyNames()));
        }
        return kept.stringPropertyNames().stream()
                .map(name -> kept(kept, GroupKind.named(name).orElseThrow()))
                .flatMap(group -> group.numbers().stream())
                .sorted()
                .toList();
    }

    /** Returns a group with its stored partition count, or with {@code wanted} if it is new. */
    PartitionGroup group(GroupKind kind, int wanted) throws IOException {
        Properties kept = kept(disk);
        boolean isFounded = kept.getProperty(kind.groupName()) != null;
        return isFounded ? kept(kept, kind) : new PartitionGroup(kind, wanted);
    }

    private static PartitionGroup kept(Properties kept, GroupKind kind) {
        return new PartitionGroup(kind, Integer.parseInt(kept.getProperty(kind.groupName())));
    }

    /** Whether a version that kept all events began this data directory. */
    boolean isInherited() throws IOException {
        String text = text(disk);
        return !text.isEmpty() && !text.startsWith(RETENTION);
    }

    /** Whether a version began this data directory in which every tenant could run the node. */
    boolean hasNoOwner() throws IOException {
        String text = text(disk);
        return !text.isEmpty() && !text.contains(OWNER);
    }

    /** Whether {@code windlass restore --drill} has filled this data directory. */
    public boolean isDrill() throws IOException {
        return text(disk).contains(DRILL);
    }

    /** Whether a group has been founded here. */
    public boolean isFounded(PartitionGroup group) throws IOException {
        return kept(disk).getProperty(group.name()) != null;
    }

    /** Permanently stores a new group's partition count, and returns the group's name. */
    public String found(PartitionGroup group) throws IOException {
        if (!isFounded(group)) {
            String before = text(disk);
            String after =
                    (before.isEmpty() ? RETENTION + OWNER : before) + group.name() + "=" + group.partitions() + "\n";
            disk.replace(FILE, after.getBytes(StandardCharsets.UTF_8));
        }
        return group.name();
    }

    private static Properties kept(ReadableDisk disk) throws IOException {
        Properties kept = new Properties();
        kept.load(new StringReader(text(disk)));
        return kept;
    }

    private static String text(ReadableDisk disk) throws IOException {
        return disk.read(FILE)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }
}
