package io.windlass.server.backup;

import io.vertx.core.json.JsonObject;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.store.ObjectStores;
import io.windlass.kernel.backup.BackupProgress;
import io.windlass.kernel.backup.CopiedPartition;
import io.windlass.server.cli.DataOptions;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.Subcommand;
import io.windlass.server.cli.TextTable;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.config.GroupCounts;
import io.windlass.server.config.StorePlaces;
import io.windlass.server.progress.ProgressBar;
import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code windlass backup}: makes, lists, checks and deletes backups. */
@Command(
        name = "backup",
        description = {
            "Copies the data of a node or its cluster, or lists or verifies backups.",
            "A PLACE is a directory or s3://bucket/prefix. A bucket is a repository, whose backups",
            "share what they have in common; so is a directory that --incremental has begun.",
            "A stopped node must hold all partitions, and cannot start during its backup.",
            "A backup that needs a damaged file deletes no older one. If only samples or location",
            "histories are damaged, it is still made. One that was killed leaves DIR~new:",
            "remove that before you use the name again."
        })
public final class Backup extends Subcommand {
    private static final Duration PRUNE_PATIENCE = Duration.ofMinutes(4);

    @Option(names = "--to", paramLabel = "PLACE", description = "a new directory for the copy, or a repository")
    private Optional<String> to = Optional.empty();

    @Option(names = "--incremental", description = "with --to: makes the directory a repository")
    private boolean isIncremental;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "with --to: then deletes all but the newest N backups of this cluster")
    private Optional<Integer> keep = Optional.empty();

    @Option(names = "--list", paramLabel = "PLACE", description = "shows the backups of a repository")
    private Optional<String> listed = Optional.empty();

    @Option(names = "--verify", paramLabel = "PLACE", description = "reads and checks every byte")
    private Optional<String> verified = Optional.empty();

    @Option(
            names = "--delete",
            paramLabel = "PLACE",
            description = "deletes the backup --id. Its data stays while another backup needs it or is"
                    + " running; a killed one counts as running for three minutes")
    private Optional<String> deleted = Optional.empty();

    @Option(names = "--id", paramLabel = "ID", description = "with --verify or --delete: one backup of a repository")
    private Optional<String> id = Optional.empty();

    @Mixin
    private DataOptions data;

    @Override
    protected void run() throws IOException, InterruptedException {
        if (Stream.of(to, listed, verified, deleted).filter(Optional::isPresent).count() != 1
                || (to.isEmpty() && (isIncremental || keep.isPresent()))
                || (id.isPresent() ? verified.isEmpty() && deleted.isEmpty() : deleted.isPresent())) {
            throw usage("usage: windlass backup --to DIR [--data DIR],"
                    + " --to PLACE [--incremental] [--keep N],"
                    + " --list PLACE, --verify PLACE [--id ID], or --delete PLACE --id ID");
        }
        ObjectStores stores = data.stores(terminal());
        if (to.isPresent()) {
            make(StorePlaces.normal("--to", to.get()), stores);
        } else if (listed.isPresent()) {
            list(repository(StorePlaces.normal("--list", listed.get()), stores));
        } else if (verified.isPresent()) {
            verify(StorePlaces.normal("--verify", verified.get()), stores);
        } else {
            Repository repository = repository(StorePlaces.normal("--delete", deleted.get()), stores);
            repository.delete(id.get());
            print(new JsonObject().put("deleted", id.get()).put("swept", repository.sweep(System::currentTimeMillis)));
        }
    }

    private static Repository repository(String place, ObjectStores stores) throws IOException {
        if (!Repository.isAt(place)) {
            throw usage(place + " is no repository of backups: --to DIR --incremental begins one");
        }
        return new Repository(stores.at(place));
    }

    private void make(String place, ObjectStores stores) throws IOException, InterruptedException {
        long started = System.nanoTime();
        boolean isRepository = isIncremental || Repository.isAt(place);
        if (keep.isPresent() && (keep.get() < 1 || !isRepository)) {
            throw usage("--keep is 1 or more, and needs a repository: a bucket, or --incremental");
        }
        FileView files = dataOfNode(place, isRepository);
        boolean isStopped = !files.isInUse();
        BackupRun.Made made;
        try (NodeFiles own = NodeFiles.open(files)) {
            BackupSource source = own.source(stores);
            source.silent()
                    .forEach(node -> terminal().err().println("node " + node + " does not answer, and is left out"));
            BackupRun run = new BackupRun(source, progress(bar()));
            boolean mayLag = !source.silent().isEmpty() || (isStopped && !source.isExact());
            made = isRepository ? add(run, new Repository(stores.at(place)), mayLag) : run.to(Path.of(place));

        } catch (VerbFailure | SettingsException refusal) {
            throw refusal;
        } catch (IOException | RuntimeException e) {
            String rest = isRepository ? "the next one uses what was written" : "nothing is left of it";
            throw new IOException("the backup has failed, " + rest + ": " + words(e), e);
        }
        if (files.isInUse() && !new BackupStamp(files.root()).touch()) {
            terminal().err().println("the node's metrics miss this backup: " + files.root() + " cannot be written");
        }
        print(summary(made, (System.nanoTime() - started) / 1e9));
        made.requireSound();
        if (keep.isPresent()) {
            Repository repository = new Repository(stores.at(place));
            terminal().err().println("older backups deleted: " + repository.prune(made.id(), keep.get()));
            repository.sweep(System::currentTimeMillis);
        }
    }

    static BackupProgress progress(ProgressBar bar) {
        return (partition, frames, of) -> bar.show("partition " + partition, frames, of);
    }

    private FileView dataOfNode(String place, boolean isRepository) throws IOException {
        FileView files = new FileView(data.directory(terminal()));
        if (BackupSource.partitions(files).isEmpty()) {
            throw usage(files.root() + " is no data directory of a node");
        }

        if (!StorePlaces.isBucket(place) && Path.of(place).startsWith(files.root())) {
            throw usage(place + " is inside of the data directory " + files.root());
        }
        if (isRepository && !StorePlaces.isBucket(place) && Files.exists(Path.of(place, GroupCounts.FILE))) {
            throw usage(place + " is a single backup or a data directory, and no repository");
        }
        return files;
    }

    /** Waits for one who deletes chunks, and long enough for the lock of a killed one to expire. */
    private BackupRun.Made add(BackupRun run, Repository repository, boolean mayLag)
            throws IOException, InterruptedException {
        for (long second = 0; second < PRUNE_PATIENCE.toSeconds(); second++) {
            Optional<Lease> taken = Lease.take(
                    repository.store(), Lease.Work.BACKUP, Set.of(Lease.Work.PRUNE), System::currentTimeMillis);
            if (taken.isPresent()) {
                try (Lease lease = taken.get()) {
                    Instant now = Instant.now();
                    return mayLag ? run.unlessBehind(repository, lease, now) : run.to(repository, lease, now);
                }
            }
            if (second == 0) {
                terminal().err().println("waiting while another process deletes old backups");
            }
            Thread.sleep(1_000);
        }
        throw new IOException("another process still deletes old backups: try again later");
    }

    private static JsonObject summary(BackupRun.Made made, double seconds) {
        List<CopiedPartition> parts = made.copied().partitions();
        JsonObject all = new JsonObject()
                .put("partitions", parts.size())
                .put("frames", parts.stream().mapToLong(CopiedPartition::frames).sum())
                .put("bytes", made.manifest().bytes())
                .put("seconds", BigDecimal.valueOf(Math.round(seconds * 1_000), 3))
                .put(
                        "snapshots",
                        parts.stream()
                                .filter(part -> part.snapshot().isPresent())
                                .count())
                .put("moment", made.manifest().moment())
                .put("positions", made.manifest().positions());
        return made.id().isEmpty() ? all : all.put("id", made.id()).put("added_bytes", made.addedBytes());
    }

    private void list(Repository repository) throws IOException {
        TextTable table = new TextTable("ID", "CLUSTER", "BYTES", "LAST EVENT");
        List<String> ids = new ArrayList<>(repository.ids());
        ids.sort(String::compareTo);
        for (String one : ids) {
            JsonObject row = new JsonObject().put("id", one);
            try {
                StoredBackup backup = repository.open(one);
                row.put("cluster", backup.cluster()).mergeIn(contents(backup.manifest()));
                BackupManifest shipped = ShippedLog.of(backup).tail().manifest();
                if (!shipped.files().isEmpty()) {
                    row.put("shipped_until", shipped.moment()).put("shipped_positions", shipped.positions());
                }
            } catch (VerbFailure damage) {
                row.put("whole", false);
                terminal().err().println(damage.getMessage());
            }
            table.add(
                    one,
                    row.getValue("cluster"),
                    row.getValue("bytes"),
                    row.getValue("shipped_until", row.getValue("moment")));
            if (isJson()) {
                print(row);
            }
        }
        if (!isJson()) {
            terminal().out().println(table);
        }
    }

    private void verify(String place, ObjectStores stores) throws IOException {
        if (id.isEmpty() && !Repository.isAt(place)) {
            BackupManifest manifest = new BackupCheck(Path.of(place), bar()).runWithContent();
            print(new JsonObject().put("whole", true).mergeIn(contents(manifest)));
            return;
        }
        Repository repository = repository(place, stores);
        List<String> ids = id.isPresent() ? List.of(id.get()) : repository.ids();
        if (ids.isEmpty()) {
            throw new VerbFailure(ExitCode.UNSOUND, place + " has no complete backup");
        }
        RepositoryCheck check = new RepositoryCheck(bar());
        List<String> damage = new ArrayList<>();
        for (String one : ids) {
            damage.addAll(verify(repository, one, check));
        }
        if (!damage.isEmpty()) {
            damage.subList(1, damage.size()).forEach(terminal().err()::println);
            throw new VerbFailure(ExitCode.UNSOUND, damage.get(0));
        }
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<String> verify(Repository repository, String one, RepositoryCheck check) throws IOException {
        try {
            StoredBackup backup = repository.open(one);
            List<String> damage = new ArrayList<>(check.damage(backup));
            ShippedLog shipped = ShippedLog.of(backup);
            for (StoredBackup tail : shipped.tails().values()) {
                damage.addAll(new RepositoryCheck(bar()).damage(tail));
            }
            if (damage.isEmpty()) {
                new BackupProof(shipped, bar()).run();
            }
            print(new JsonObject()
                    .put("whole", damage.isEmpty())
                    .mergeIn(contents(backup.manifest()))
                    .put("id", one));
            return damage;
        } catch (VerbFailure unreadable) {
            if (unreadable.code() != ExitCode.UNSOUND) {
                throw unreadable;
            }
            print(new JsonObject().put("whole", false).put("id", one));
            return List.of(unreadable.getMessage());
        }
    }

    private static JsonObject contents(BackupManifest manifest) {
        return new JsonObject()
                .put("files", manifest.files().size())
                .put("bytes", manifest.bytes())
                .put("moment", manifest.moment())
                .put("positions", manifest.positions());
    }

    /** Describes {@code problem}, with its class name unless its message is a sentence. */
    static String words(Throwable problem) {
        boolean isSentence = problem.getClass() == IOException.class
                || problem.getClass().getName().startsWith("io.windlass.");
        return isSentence ? problem.getMessage() : problem.toString();
    }
}
