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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds where the logs of a backup end so that those of each group fit together. */
record RestoreCut(BackupManifest manifest, ProgressBar bar) {
    /** The files of the partitions that are restored, and the last events of those that may not be whole. */
    record Cut(ReadableDisk disk, Map<Integer, Long> sequences) {}

    Cut cut(ReadableDisk disk, Optional<Instant> until) throws IOException {
        Cut cut = cutMoney(disk, until);
        for (GroupKind group : GroupKind.values()) {
            List<LogSettings> logs = logs(disk, group);
            if (group != GroupKind.MONEY && logs.size() > 1 && !manifest.isExact()) {
                var features = ReplayedFeatures.of(disk).get(logs.get(0).partition());
                CausalCut.find(disk, logs, features, nanos(Instant.parse(manifest.moment())))
                        .forEach(last -> cut.sequences.put(last.partition(), last.sequence()));
            }
        }
        return cut;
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

    private static List<LogSettings> logs(ReadableDisk disk, GroupKind group) throws IOException {
        return BackupSource.partitions(disk).stream()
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
