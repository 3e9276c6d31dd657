package io.windlass.server.config;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.CorruptFileException;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The number of partitions of each group, stored in the data directory at first start, and how often each has split
 * since.
 */
public final class GroupCounts {
    /** The name of the file in a data directory. */
    public static final String FILE = "groups";

    /** The size that the file stays below. */
    public static final int BYTES_MAX = 1_024;

    /** A copy with a CRC32C, written second. Earlier versions append to the file alone. */
    public static final String COPY = "groups.copy";

    /** The first line of a new file: a comment, so that earlier versions still read the file. */
    private static final String RETENTION = "# retention by default\n";

    /** The second line of a new file, which the first two releases did not write. */
    private static final String OWNER = "# tenant 0 owns the node\n";

    /** The line that marks the data of a drill, and so its backups too. */
    public static final String DRILL = "# drill: sends nothing out\n";

    /** The third line of a new file, which the first three releases did not write. */
    private static final String NAMES = "# certificates name their nodes\n";

    /** The fourth line of a new file, which the first four releases did not write. */
    private static final String FORMAT_5 = "# begun after 0.4.0\n";

    /** The fifth line of a new file, which the first five releases did not write. */
    private static final String FORMAT_6 = "# begun after 0.5.0\n";

    /** Followed by the format in which the node has run alone, which its log does not tell. */
    private static final String ALONE = "# ran alone in format ";

    /** Followed by the name of a group that exists on another node. */
    private static final String SEEN = "# another node has ";

    private static final String SPLITS = ".splits";

    private static final Logger LOG = LoggerFactory.getLogger(GroupCounts.class);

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
        List<String> names = kept.stringPropertyNames().stream()
                .filter(name -> !name.endsWith(SPLITS))
                .toList();
        if (!names.stream().allMatch(name -> GroupKind.named(name).isPresent())) {
            throw new IOException("this version does not know all groups in the data directory: "
                    + new TreeSet<>(kept.stringPropertyNames()));
        }
        return names.stream()
                .map(name -> kept(kept, GroupKind.named(name).orElseThrow()))
                .flatMap(group -> group.numbers().stream())
                .sorted()
                .toList();
    }

    /** The content of the file as it was after {@code generation} splits of a group. */
    public static String text(ReadableDisk disk, GroupKind kind, int generation) throws IOException {
        String start = kind.groupName() + SPLITS + "=";
        String others = text(disk)
                .lines()
                .filter(line -> !line.startsWith(start))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return generation == 0 ? others : others + start + generation + "\n";
    }

    /** Fails if a group of {@code partitions} has others by now, so that files may be gone or left out. */
    public static void requireUnsplit(ReadableDisk disk, Collection<Integer> partitions) throws IOException {
        for (int present : partitions(disk)) {
            if (!partitions.contains(present)
                    && partitions.stream().anyMatch(one -> GroupKind.having(one) == GroupKind.having(present))) {
                throw new IOException("the partitions of "
                        + GroupKind.having(present).groupName() + " have split meanwhile: try again");
            }
        }
    }

    /** Returns a group with its stored partition count, or with {@code wanted} if it is new. */
    PartitionGroup group(GroupKind kind, int wanted) throws IOException {
        Properties kept = kept(disk);
        boolean isFounded = kept.getProperty(kind.groupName()) != null;
        return isFounded ? kept(kept, kind) : new PartitionGroup(kind, wanted);
    }

    /** The number of partitions that a group of a data directory began with; 1 if it has no such group. */
    public static int founded(ReadableDisk disk, GroupKind kind) throws IOException {
        return Integer.parseInt(kept(disk).getProperty(kind.groupName(), "1"));
    }

    private static PartitionGroup kept(Properties kept, GroupKind kind) {
        return new PartitionGroup(kind, Integer.parseInt(kept.getProperty(kind.groupName())))
                .in(Integer.parseInt(kept.getProperty(kind.groupName() + SPLITS, "0")));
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

    /** Whether a version began this data directory that took any certificate of the authority, and read any file. */
    boolean isBeforeFormat4() throws IOException {
        return isBeforeFormat4(text(disk));
    }

    static boolean isBeforeFormat4(String text) {
        return !text.isEmpty() && !text.contains(NAMES);
    }

    /** Whether a version began this data directory that kept all events of {@code live} for a Redis. */
    boolean isBeforeFormat6() throws IOException {
        String text = text(disk);
        return !text.isEmpty() && !text.contains(FORMAT_6);
    }

    /** Permanently stores how the data came to this version. */
    public void record(UpgradePath path) throws IOException {
        append(path.line());
    }

    /** Permanently stores that the node writes {@code format} without peers. */
    public void recordAlone(int format) throws IOException {
        if (formatAlone() < format) {
            append(ALONE + format + "\n");
        }
    }

    /** The newest format of {@link #recordAlone}, or 0. */
    public int formatAlone() throws IOException {
        return text(disk)
                .lines()
                .filter(line -> line.startsWith(ALONE))
                .mapToInt(line -> Integer.parseInt(line.substring(ALONE.length())))
                .reduce(0, Math::max);
    }

    /** Permanently stores that another node has a group, unless this one has it too. */
    public void recordSeen(PartitionGroup group) throws IOException {
        if (!isFounded(group)) {
            append(SEEN + group.name() + "\n");
        }
    }

    /** The groups of {@link #recordSeen}. */
    public List<GroupKind> seen() throws IOException {
        return text(disk)
                .lines()
                .filter(line -> line.startsWith(SEEN))
                .flatMap(line -> GroupKind.named(line.substring(SEEN.length())).stream())
                .toList();
    }

    private synchronized void append(String line) throws IOException {
        disk.replace(FILE, (textOrHead() + line).getBytes(StandardCharsets.UTF_8));
        repair();
    }

    private String textOrHead() throws IOException {
        String text = text(disk);
        return text.isEmpty() ? RETENTION + OWNER + NAMES + FORMAT_5 + FORMAT_6 : text;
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
    public synchronized String found(PartitionGroup group) throws IOException {
        if (!isFounded(group)) {
            String after = textOrHead() + group.name() + "=" + group.in(0).partitions() + "\n";
            disk.replace(FILE, after.getBytes(StandardCharsets.UTF_8));
        }
        try {
            repair();
        } catch (IOException full) {
            LOG.warn("{} could not be written: {}", COPY, full.toString());
        }
        return group.name();
    }

    /** Permanently stores the generation of a group. A later line replaces an earlier one. */
    public synchronized void split(PartitionGroup group) throws IOException {
        found(group);
        disk.replace(
                FILE,
                (text(disk) + group.name() + SPLITS + "=" + group.generation() + "\n")
                        .getBytes(StandardCharsets.UTF_8));
        found(group);
    }

    /** Writes the file or its copy again from the other, if they differ. */
    public synchronized void repair() throws IOException {
        String text = text(disk);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (!original(disk).equals(text)) {
            disk.replace(FILE, bytes);
        }
        if (!copy(disk).equals(text)) {
            disk.replace(
                    COPY,
                    new Sink(bytes.length)
                            .raw(bytes)
                            .u32(Hashes.crc32c(bytes, 0, bytes.length))
                            .toBytes());
        }
    }

    /** Compares the file with its copy. */
    public static FileCheck check(ReadableDisk disk, String path) throws IOException {
        if (!text(disk).equals(original(disk))) {
            throw new CorruptFileException(path, 0, "the content differs from " + COPY);
        }
        return FileCheck.DONE;
    }

    private static Properties kept(ReadableDisk disk) throws IOException {
        Properties kept = new Properties();
        kept.load(new StringReader(text(disk)));
        return kept;
    }

    /** The content of the file; that of the copy if the file is damaged. */
    public static String text(ReadableDisk disk) throws IOException {
        String copy = copy(disk);
        String original = original(disk);
        return original.startsWith(copy) ? original : copy;
    }

    private static String copy(ReadableDisk disk) throws IOException {
        byte[] bytes = disk.read(COPY).orElse(new byte[0]);
        int checked = bytes.length - Integer.BYTES;
        boolean isSound = checked > 0 && LittleEndian.u32(bytes, checked) == Hashes.crc32c(bytes, 0, checked);
        return isSound ? new String(bytes, 0, checked, StandardCharsets.UTF_8) : "";
    }

    private static String original(ReadableDisk disk) throws IOException {
        return disk.read(FILE)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }
}
