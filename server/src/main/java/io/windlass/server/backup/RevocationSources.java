package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.kernel.backup.LostRevocations;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.server.config.GroupKind;
import io.windlass.server.systems.ReplayedFeatures;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The copies of the log of money in which a restore looks for later revocations. Their damage stops no restore. */
final class RevocationSources {
    private final List<LogSource> newestFirst = new ArrayList<>();
    private final PrintStream warnings;

    private record LogSource(String name, ReadableDisk files, BackupManifest manifest) {}

    RevocationSources(PrintStream warnings) {
        this.warnings = warnings;
    }

    RevocationSources add(String name, ReadableDisk files, BackupManifest manifest) {
        newestFirst.add(new LogSource(name, files, manifest));
        return this;
    }

    /** Adds {@code restored} and the later backups of its cluster, each with and without its shipped log. */
    RevocationSources addFrom(Repository repository, StoredBackup restored) throws IOException {
        for (String id : repository.ids().stream()
                .filter(one -> one.compareTo(restored.id()) >= 0)
                .toList()) {
            try {
                StoredBackup backup = repository.open(id);
                if (backup.cluster().equals(restored.cluster())) {
                    addShipped(backup);
                    add(id, backup, backup.manifest());
                }
            } catch (IOException damage) {
                warn(id, damage);
            }
        }
        return this;
    }

    private void addShipped(StoredBackup backup) {
        String name = "the shipped log of " + backup.id();
        try {
            ShippedLog log = ShippedLog.of(backup, List.of(GroupKind.MONEY));
            log.tails().values().forEach(tail -> add(name, log, tail.manifest()));
        } catch (IOException damage) {
            warn(name, damage);
        }
    }

    /**
     * Repeats the revocations of the newest sound copy.
     *
     * @param restored has the moment and the positions of {@code target}
     * @return their number, and the time up to which they are known, for the restore's summary
     */
    JsonObject repeatIn(NewDirectory target, BackupManifest restored) throws IOException {
        LogSettings log = lowest(restored);
        List<LogSource> longer = newestFirst.stream()
                .takeWhile(source -> lastSequence(source.manifest) != lastSequence(restored))
                .toList();
        Optional<LogSource> known = newestFirst.stream().skip(longer.size()).findFirst();
        int count = 0;
        if (!longer.isEmpty()) {
            var features = ReplayedFeatures.of(target.view()).get(log.partition());
            LostRevocations lost = new LostRevocations(target.view(), log, features);
            for (LogSource source : longer) {
                try {
                    lost.read(source.files, lowest(source.manifest));
                    known = Optional.of(source);
                    break;
                } catch (IOException | RuntimeException damage) {
                    warn(source.name, damage);
                }
            }
            count = lost.append(target, RestoreCut.nanos(Instant.now()));
        }
        return JsonObject.of(
                "revocations_moment",
                known.map(LogSource::manifest).orElse(restored).moment(),
                "repeated_revocations",
                count);
    }

    private static LogSettings lowest(BackupManifest manifest) {
        return RestoreCut.logs(manifest.sequences().keySet(), GroupKind.MONEY).get(0);
    }

    private static long lastSequence(BackupManifest manifest) {
        return manifest.sequences().get(lowest(manifest).partition());
    }

    private void warn(String name, Exception damage) {
        warnings.println("warning: cannot read the revocations of " + name + ": " + Backup.words(damage));
    }
}
