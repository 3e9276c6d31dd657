package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.NewDirectory;
import io.windlass.edge.store.DamagedObjectException;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.server.cli.DataOptions;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.StorePlaces;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code windlass restore}: chooses a backup, and brings it into an empty data directory. */
@Command(
        name = "restore",
        description = {
            "Brings a backup into an empty data directory.",
            "For a cluster, restore one node, and start all others with empty directories.",
            "It prints the time of each group, such as money_moment, and as backup_moment that of",
            "samples and location histories. No node starts on an interrupted restore."
        })
public final class RestoreCommand extends Subcommand {
    @Option(
            names = "--from",
            required = true,
            paramLabel = "PLACE",
            description = "the directory of a backup, or a repository: a directory or s3://bucket/prefix")
    private String from;

    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "the backup of a repository; by default the newest, or one that has --time")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "money, and all groups with a shipped log, as of a time like 2026-11-22T09:00:00Z")
    private Optional<String> time = Optional.empty();

    @Option(names = "--drill", description = "a node on this copy runs alone and sends nothing out")
    private boolean isDrill;

    @Option(names = "--no-log", description = "leaves out the log that was shipped after the backup")
    private boolean isWithoutLog;

    @Option(names = "--no-log-of", paramLabel = "GROUP", description = "leaves out that of one group")
    private Set<String> omitted = new HashSet<>();

    @Mixin
    private DataOptions data;

    @Override
    protected void run() throws IOException {
        String place = StorePlaces.normal("--from", from);
        Optional<Instant> until = time.isPresent() ? Optional.of(parse(time.get())) : Optional.empty();
        Path directory = data.directory(terminal());
        if (!StorePlaces.isBucket(place) && directory.startsWith(place)) {
            throw usage(directory + " is inside of the backup " + place);
        }
        try (NewDirectory target = begin(directory)) {
            print(
                    Repository.isAt(place)
                            ? fromRepository(
                                    new Repository(data.stores(terminal()).at(place)), until, target)
                            : fromDirectory(Path.of(place), until, target));
        } catch (DamagedObjectException | DamagedLogException damage) {
            String remedy = damage.getMessage().contains(ShippedLog.FOLDER + "/")
                    ? "; --no-log-of GROUP leaves out a shipped log"
                    : "";
            throw new VerbFailure(
                    ExitCode.UNSOUND, "the backup is damaged, nothing was restored: " + damage.getMessage() + remedy);
        }
    }

    private static Instant parse(String text) throws VerbFailure {
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
        } catch (DateTimeException wrong) {
            throw usage("--time has a date, a time and a zone, like 2026-11-22T09:00:00Z");
        }
    }

    private static NewDirectory begin(Path directory) throws IOException {
        try {
            return NewDirectory.fill(directory);
        } catch (FileAlreadyExistsException e) {
            throw usage(e.getFile() + " exists, and nothing is overwritten:" + " name an empty directory with --data");
        }
    }

    private JsonObject fromDirectory(Path place, Optional<Instant> until, NewDirectory target) throws IOException {
        if (id.isPresent()) {
            throw usage(place + " is no repository of backups, so --id does not apply");
        }
        BackupManifest manifest = new BackupCheck(place, bar()).run();
        refuseIfAfter(until, Instant.parse(manifest.moment()));
        var later = new RevocationSources(terminal().err()).add(from, new FileView(place), manifest);
        return new RestoreRun(manifest, new FileView(place), Optional.empty(), isDrill, bar())
                .into(target, until, later);
    }

    private JsonObject fromRepository(Repository repository, Optional<Instant> until, NewDirectory target)
            throws IOException {
        StoredBackup backup = repository.open(id.isPresent() ? id.get() : choose(repository, until));
        Optional<ShippedLog> shipped = Optional.empty();
        Instant end = backup.end();
        if (!isWithoutLog && until.orElse(Instant.MAX).isAfter(end)) {
            shipped = Optional.of(log(backup));
            end = shipped.get().tail().end();
        }
        refuseIfAfter(until, end);
        return new RestoreRun(backup.manifest(), backup, shipped, isDrill, bar())
                .into(target, until, new RevocationSources(terminal().err()).addFrom(repository, backup))
                .put("id", backup.id());
    }

    private ShippedLog log(StoredBackup backup) throws IOException {
        List<GroupKind> groups = Stream.of(GroupKind.values())
                .filter(one -> !omitted.contains(one.groupName()))
                .toList();
        if (groups.size() + omitted.size() != GroupKind.values().length) {
            throw usage("--no-log-of takes money, live, queue or metrics");
        }
        return ShippedLog.of(backup, groups);
    }

    /** A restored cluster has another history than its origin, so only the user can choose. */
    private String choose(Repository repository, Optional<Instant> until) throws IOException {
        String place = repository.store().place();
        List<String> ids = repository.ids();
        if (ids.isEmpty()) {
            throw usage(place + " has no complete backup");
        }
        String chosen = ids.get(0);
        Optional<StoredBackup> before = Optional.empty();
        Set<String> clusters = new HashSet<>();
        for (String one : ids) {
            StoredBackup backup;
            try {
                backup = repository.open(one);
            } catch (VerbFailure damage) {
                throw new VerbFailure(damage.code(), damage.getMessage() + "; name another one with --id");
            }
            clusters.add(backup.cluster());
            if (until.isEmpty() || before.isPresent()) {
                continue;
            }
            if (backup.end().isBefore(until.get())) {
                before = Optional.of(backup);
            } else {
                chosen = one;
            }
        }
        if (clusters.size() > 1) {
            throw usage(place
                    + " has backups of "
                    + clusters.size()
                    + " clusters: name one with --id, from windlass backup --list");
        }
        return before.isPresent() && !isWithoutLog && reaches(before.get(), until.get())
                ? before.get().id()
                : chosen;
    }

    /** Only a shipped log takes every group back to a time. That of 0.4.0 has money alone. */
    private boolean reaches(StoredBackup backup, Instant time) throws IOException {
        ShippedLog log = log(backup);
        boolean hasOnlyMoney =
                BackupSource.partitions(backup).stream().allMatch(one -> GroupKind.having(one) == GroupKind.MONEY);
        return !log.tail().end().isBefore(time) && (log.tails().size() > 1 || hasOnlyMoney);
    }

    private static void refuseIfAfter(Optional<Instant> until, Instant end) throws VerbFailure {
        if (until.isPresent() && until.get().isAfter(end)) {
            throw usage("the backup ends at " + end + ", before --time: leave that out to get all of it");
        }
    }
}
