package io.windlass.server.backup;

import io.windlass.edge.disk.FileSum;
import io.windlass.edge.disk.FileView;
import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileKind;
import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.files.DataFiles;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a backup with its manifest.
 *
 * @param directory the backup
 * @param bar shows the progress
 */
record BackupCheck(Path directory, ProgressBar bar) {
    private static final int BLOCK_BYTES = 1 << 20;

    /** The damage that a file had when it was copied. Those of partitions were sound then. */
    static Optional<String> copiedDamage(ReadableDisk backup, String path) throws IOException {
        return DataFiles.isOfPartition(path) ? Optional.empty() : FileKind.damage(DataFiles.KINDS, backup, path);
    }

    /** Like {@link #run}, and also refuses a faithful copy of damage, which can still be restored. */
    BackupManifest runWithContent() throws IOException {
        BackupManifest manifest = run();
        for (Written file : manifest.files()) {
            Optional<String> damage = copiedDamage(new FileView(directory), file.path());
            if (damage.isPresent()) {
                throw notWhole(damage.get());
            }
        }
        new BackupProof(new FileView(directory), bar).run();
        return manifest;
    }

    /** Verifies the backup and returns its manifest. */
    BackupManifest run() throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new VerbFailure(ExitCode.USAGE, directory + " is no directory");
        }
        Path file = directory.resolve(BackupManifest.NAME);
        if (!Files.exists(file)) {
            throw notWhole(BackupManifest.NAME + " is missing, which is written last");
        }
        BackupManifest manifest = BackupManifest.decode(Files.readAllBytes(file));
        refuseOthers(manifest);
        long done = 0;
        for (Written expected : manifest.files()) {
            compare(expected);
            done += expected.sum().bytes();
            bar.show("verify", done, manifest.bytes());
        }
        return manifest;
    }

    private void refuseOthers(BackupManifest manifest) throws IOException {
        Set<String> expected = new TreeSet<>(Set.of(BackupManifest.NAME));
        manifest.files().forEach(file -> expected.add(file.path()));
        Set<String> found;
        try (Stream<Path> all = Files.walk(directory)) {
            found = all.filter(path -> !Files.isDirectory(path))
                    .map(path -> directory.relativize(path).toString())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        for (String path : found) {
            if (!expected.contains(path)) {
                throw notWhole(path + " was not in it; did a node run on it? Start one on a copy");
            }
        }
        for (String path : expected) {
            if (!found.contains(path)) {
                throw notWhole(path + " is missing");
            }
        }
    }

    private void compare(Written expected) throws IOException {
        FileSum.Value sum = sum(directory.resolve(expected.path()));
        if (sum.bytes() != expected.sum().bytes()) {
            throw notWhole(expected.path()
                    + " has "
                    + sum.bytes()
                    + " bytes, not "
                    + expected.sum().bytes());
        }
        if (!sum.equals(expected.sum())) {
            throw notWhole(expected.path() + " has a checksum mismatch");
        }
    }

    private static FileSum.Value sum(Path file) throws IOException {
        FileSum sum = new FileSum();
        ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            while (channel.read(block.clear()) >= 0) {
                sum.add(block.flip());
            }
        }
        return sum.value();
    }

    private VerbFailure notWhole(String why) {
        return new VerbFailure(ExitCode.UNSOUND, directory + " is incomplete or corrupt: " + why);
    }
}
