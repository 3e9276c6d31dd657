package io.windlass.server.backup;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A backup as it reads for an earlier generation of money: each partition has the files of its heir, which begin with
 * its log.
 *
 * @param present the generation of the files
 */
record BeforeSplit(ReadableDisk disk, int present, int generation) implements ReadableDisk {
    private static final Pattern OF_PARTITION = Pattern.compile("((?:archive/)?partitions/)([0-9]+)(/.*|)");

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(ofHeir(directory));
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        return path.equals(GroupCounts.FILE)
                ? Optional.of(
                        GroupCounts.text(disk, GroupKind.MONEY, generation).getBytes(StandardCharsets.UTF_8))
                : path.equals(GroupCounts.COPY) ? Optional.empty() : disk.read(ofHeir(path));
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return disk.reader(ofHeir(path));
    }

    private String ofHeir(String path) {
        Matcher parts = OF_PARTITION.matcher(path);
        return parts.matches() && GroupKind.having(Integer.parseInt(parts.group(2))) == GroupKind.MONEY
                ? parts.group(1) + Lineage.in(present, Integer.parseInt(parts.group(2))) + parts.group(3)
                : path;
    }
}
