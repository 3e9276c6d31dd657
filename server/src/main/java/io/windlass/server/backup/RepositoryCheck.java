package io.windlass.server.backup;

import io.windlass.edge.disk.NewDirectory.Written;
import io.windlass.edge.store.DamagedObjectException;
import io.windlass.edge.store.StoredChunk;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Reads and verifies the chunks of backups in a repository, each chunk once. */
final class RepositoryCheck {
    private final ProgressBar bar;
    private final Set<UUID> sound = new HashSet<>();
    private final Set<List<StoredChunk>> soundFiles = new HashSet<>();

    RepositoryCheck(ProgressBar bar) {
        this.bar = bar;
    }

    /** A sentence for each chunk of the backup that is missing or damaged. */
    List<String> damage(StoredBackup backup) throws IOException {
        List<String> found = new ArrayList<>();
        long all = backup.manifest().bytes();
        long done = 0;
        for (Written file : backup.manifest().files()) {
            for (StoredChunk chunk : backup.chunks().get(file.path())) {
                try {
                    if (!sound.contains(Repository.mark(chunk.sha256()))) {
                        chunk.get(backup.store(), backup.folder());
                        sound.add(Repository.mark(chunk.sha256()));
                    }
                } catch (DamagedObjectException damage) {
                    found.add("backup " + backup.id() + " is damaged in " + file.path() + ": " + damage.getMessage());
                }
                done += chunk.bytes();
                bar.show("verify " + backup.id(), done, all);
            }
            List<StoredChunk> content = backup.chunks().get(file.path());
            if (found.isEmpty() && !soundFiles.contains(content)) {
                BackupCheck.copiedDamage(backup, file.path())
                        .ifPresentOrElse(
                                damage -> found.add("backup " + backup.id() + " is damaged: " + damage),
                                () -> soundFiles.add(content));
            }
        }
        return found;
    }
}
