package io.windlass.server.backup;

import io.windlass.edge.disk.FileView;
import io.windlass.edge.files.FileCalls;
import io.windlass.edge.files.RemoteDisk;
import io.windlass.edge.locations.TrailCopy;
import io.windlass.edge.locations.TrailStore;
import io.windlass.edge.store.ObjectStores;
import io.windlass.edge.store.StoredView;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.metrics.SampleCopy;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.GroupKind;
import io.windlass.server.files.DataFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a running cluster as one data directory. Each partition is read from a node that
 * holds it, the local one if that is up to date. Confined to one thread.
 */
final class BackupSource implements ReadableDisk {
    private static final Pattern OF_PARTITION = Pattern.compile("(?:archive/)?partitions/([0-9]+)(?:/.*)?");

    private final FileView files;
    private final ReadableDisk local;
    private final List<RemoteDisk> others = new ArrayList<>();
    private final List<String> silent = new ArrayList<>();
    private final List<String> damage = new ArrayList<>();
    private final Holders holders;
    private byte[] groups = {};
    private boolean isExact;

    private BackupSource(FileView files, ObjectStores stores) {
        this.files = files;
        this.local = StoredView.waiting(files, stores);
        this.holders = new Holders(local, others, silent);
    }

    /**
     * Finds the holders of all partitions.
     *
     * @param peers empty for a node without any
     */
    static BackupSource of(FileView files, ObjectStores stores, Optional<FileCalls> peers) throws IOException {
        return of(files, stores, peers, EnumSet.allOf(GroupKind.class));
    }

    /** Finds the holders for some groups. The partitions of the others cannot be read, and may be down. */
    static BackupSource of(FileView files, ObjectStores stores, Optional<FileCalls> peers, Set<GroupKind> groups)
            throws IOException {
        BackupSource source = new BackupSource(files, stores);
        if (peers.isPresent()) {
            source.greet(peers.get());
        }
        source.readGroups();
        for (int partition : partitions(source)) {
            if (groups.contains(GroupKind.having(partition))) {
                source.holders.choose(partition);
            }
        }
        return source;
    }

    void exactIf(boolean isSo) {
        isExact = isSo;
    }

    /** Whether the logs fit together as they are, since no other node wrote to them and none grows. */
    boolean isExact() {
        return isExact;
    }

    /** Fails if a group has split since the holders were chosen, on this node or before that on another. */
    void requireUnsplit() throws IOException {
        List<Integer> partitions = partitions(this);
        GroupCounts.requireUnsplit(local, partitions);
        for (RemoteDisk other : others) {
            if (partitions.stream().anyMatch(one -> other.equals(holders.of(one))) || other.answers()) {
                GroupCounts.requireUnsplit(other, partitions);
            }
        }
    }

    /** Whether this node has heard of a new group or a split since the holders were chosen. */
    boolean lacksPartitions() throws IOException {
        return !partitions(this).containsAll(partitions(local));
    }

    /** The number of the lowest partition of money. */
    int lowestOfMoney() throws IOException {
        return partitions(this).stream()
                .filter(one -> GroupKind.having(one) == GroupKind.MONEY)
                .findFirst()
                .orElse(1);
    }

    /** The partitions that a data directory names. */
    static List<Integer> partitions(ReadableDisk disk) throws VerbFailure {
        try {
            return GroupCounts.partitions(disk);
        } catch (IOException e) {
            throw new VerbFailure(ExitCode.UNSOUND, e.getMessage());
        }
    }

    Holders holders() {
        return holders;
    }

    /** The other nodes that did not answer. */
    List<String> silent() {
        return silent;
    }

    /** The first damage in the samples and locations that were copied. It must not cost the backup of the logs. */
    Optional<String> damage() {
        return damage.stream().findFirst();
    }

    /** Copies the location histories; those of a placed partition come from a node that has it. */
    void copyLocations(CopyTarget target) throws IOException {
        copyLocations(local, TrailStore.DIRECTORY, target);
        String copied = "";
        for (int partition : partitions(this)) {
            // The descendants of a partition follow each other, and share its directory.
            String directory = TrailCopy.directory(partition);
            if (GroupKind.having(partition) == GroupKind.LIVE && !directory.equals(copied)) {
                copied = directory;
                copyLocations(whole(holders.of(partition), directory, TrailCopy.PARTIAL), directory, target);
            }
        }
    }

    private void copyLocations(ReadableDisk disk, String directory, CopyTarget target) throws IOException {
        TrailCopy.copy(disk, directory, target, damage::add);
        copyLossMarks(disk, directory, target);
    }

    /** With the marks, a check of the backup and a restored node know of the loss too. */
    private void copyLossMarks(ReadableDisk disk, String directory, CopyTarget target) throws IOException {
        for (String name : disk.list(directory)) {
            String path = directory + "/" + name;
            Optional<String> loss = FileKind.damage(List.of(DataFiles.LOSS_MARK), disk, path);
            if (loss.isPresent()) {
                damage.add(loss.get());
                target.append(path, StandardCharsets.UTF_8.encode(loss.get()));
            }
        }
    }

    /** A holder, or another node if that is still fetching the files of a directory. */
    private ReadableDisk whole(ReadableDisk holder, String directory, String marker) throws IOException {
        if (holder.list(directory).contains(marker)) {
            for (ReadableDisk other :
                    Stream.concat(Stream.of(local), others.stream()).toList()) {
                List<String> names = other.list(directory);
                if (!names.isEmpty() && !names.contains(marker)) {
                    return other;
                }
            }
        }
        return holder;
    }

    /** Copies the samples of all tenants, from a node that has them all. */
    void copySamples(CopyTarget target) throws IOException {
        ReadableDisk holder = whole(holders.of(GroupKind.METRICS), SampleCopy.DIRECTORY, SampleCopy.PARTIAL);
        for (String tenant : holder instanceof RemoteDisk remote
                ? remote.directories(SampleCopy.DIRECTORY)
                : files.directories(SampleCopy.DIRECTORY)) {
            SampleCopy.copy(holder, tenant, target, damage::add);
            copyLossMarks(holder, SampleCopy.DIRECTORY + "/" + tenant, target);
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return diskOf(directory).list(directory);
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        if (path.equals(GroupCounts.COPY)) {
            return Optional.empty();
        }
        return path.equals(GroupCounts.FILE)
                ? Optional.of(groups)
                : diskOf(path).read(path);
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        return diskOf(path).reader(path);
    }

    private ReadableDisk diskOf(String path) {
        Matcher partition = OF_PARTITION.matcher(path);
        return partition.matches() ? holders.of(Integer.parseInt(partition.group(1))) : local;
    }

    private void greet(FileCalls peers) throws IOException {
        for (String node : peers.nodes()) {
            RemoteDisk other = new RemoteDisk(peers, node);
            if (other.answers()) {
                others.add(other);
            } else {
                silent.add(node);
            }
        }
    }

    /** Another node may have founded a group that this one has not heard of. */
    private void readGroups() throws IOException {
        StringBuilder all = new StringBuilder(GroupCounts.text(local));
        for (RemoteDisk other : others) {
            for (String line : GroupCounts.text(other)
                    .lines()
                    .filter(one -> one.matches("\\w+=.*"))
                    .toList()) {
                String name = line.substring(0, line.indexOf('=') + 1);
                if (all.toString().lines().noneMatch(known -> known.startsWith(name))) {
                    all.append(line).append('\n');
                }
            }
        }
        groups = all.toString().getBytes(StandardCharsets.UTF_8);
    }
}
