package io.windlass.server.backup;

import io.windlass.kernel.backup.CausalCut;
import io.windlass.kernel.backup.ConsistentCut;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.rule.Moment;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionFiles;
import io.windlass.server.progress.ProgressBar;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds where the logs of a backup end so that those of each group fit together.
 *
 * @param shipped the manifests of the groups that have a shipped log
 */
record RestoreCut(BackupManifest manifest, Map<GroupKind, BackupManifest> shipped, ProgressBar bar) {
    /** The files of the partitions that are restored, and the last events of those that may not be whole. */
    record Cut(ReadableDisk disk, Map<Integer, Long> sequences) {}

    Cut cut(ReadableDisk disk, Optional<Instant> until) throws IOException {
        Cut cut = cutMoney(disk, until);
        for (GroupKind group : GroupKind.values()) {
            List<LogSettings> logs = logs(disk, group);
            Instant end = moment(group, until);
            boolean isEarlier = end.isBefore(moment(group, Optional.empty()));
            boolean mayNotFit = logs.size() > 1 && !newest(group).isExact();
            if (group != GroupKind.MONEY && (isEarlier || mayNotFit)) {
                var features = ReplayedFeatures.of(disk).get(logs.get(0).partition());
                CausalCut.find(disk, logs, features, nanos(end), isEarlier ? nanos(end) : Long.MAX_VALUE)
                        .forEach(last -> cut.sequences.put(last.partition(), last.sequence()));
            }
        }
        return cut;
    }

    /** Fails unless the logs in the directory of a backup fit together as they are. */
    static void requireNone(ReadableDisk copy) throws IOException {
        BackupManifest manifest =
                BackupManifest.decode(copy.read(BackupManifest.NAME).orElseThrow());
        if (manifest.isExact()) {
            return;
        }
        Cut cut = new RestoreCut(manifest, Map.of(), ProgressBar.onTerminal(System.err)).cut(copy, Optional.empty());
        if (dropped(manifest.sequences(), cut.sequences()) > 0) {
            throw new IOException("this copy of a backup has events whose causes other partitions lack:"
                    + " move it to another place, and run windlass restore --from that place");
        }
    }

    /** The manifest with the last events of a group. */
    BackupManifest newest(GroupKind group) {
        return shipped.getOrDefault(group, manifest);
    }

    /** The time that a group is restored as of. Only money can go back before the backup. */
    Instant moment(GroupKind group, Optional<Instant> until) {
        Instant end = Instant.parse(newest(group).moment());
        return until.filter(time -> group == GroupKind.MONEY || (shipped.containsKey(group) && time.isBefore(end)))
                .orElse(end);
    }

    /** A time before a split brings back the partitions of that time. */
    private Cut cutMoney(ReadableDisk files, Optional<Instant> until) throws IOException {
        List<LogSettings> logs = logs(files, GroupKind.MONEY);
        Map<Integer, Long> sequences = new TreeMap<>();
        if (logs.size() == 1 && until.isEmpty()) {
            return new Cut(files, sequences);
        }
        var features = ReplayedFeatures.of(files).get(logs.get(0).partition());
        int present = Lineage.generation(logs.get(0).partition());
        ReadableDisk disk = files;
        for (int generation = present; sequences.isEmpty(); generation--) {
            disk = generation == present ? files : new BeforeSplit(files, present, generation);
            for (Moment last : new ConsistentCut(
                            disk,
                            logs(disk, GroupKind.MONEY),
                            features,
                            (partition, frames, of) -> bar.show("replay " + partition, frames, of))
                    .upTo(until.map(RestoreCut::nanos).orElse(Long.MAX_VALUE))) {
                if (last.sequence() == 0 && manifest.sequences().get(Lineage.in(present, last.partition())) > 0) {
                    throw new VerbFailure(
                            ExitCode.USAGE,
                            "no event of partition " + last.partition() + " is that old: name a later --time");
                }
                sequences.put(last.partition(), last.sequence());
            }
        }
        return new Cut(disk, sequences);
    }

    static List<LogSettings> logs(ReadableDisk disk, GroupKind group) throws IOException {
        return logs(BackupSource.partitions(disk), group);
    }

    static List<LogSettings> logs(Collection<Integer> partitions, GroupKind group) {
        return partitions.stream()
                .filter(partition -> GroupKind.having(partition) == group)
                .map(PartitionFiles::log)
                .toList();
    }

    /** The number of events after the cut in all logs of the backup; inherited ones count for each child. */
    static long dropped(Map<Integer, Long> all, Map<Integer, Long> kept) {
        return kept.entrySet().stream()
                .mapToLong(cut -> all.entrySet().stream()
                        .filter(last -> Lineage.descends(last.getKey(), cut.getKey()))
                        .mapToLong(last -> last.getValue() - cut.getValue())
                        .sum())
                .sum();
    }

    static long nanos(Instant time) {
        return time.isBefore(Instant.EPOCH)
                ? 0
                : Duration.between(Instant.EPOCH, time).toNanos();
    }
}
