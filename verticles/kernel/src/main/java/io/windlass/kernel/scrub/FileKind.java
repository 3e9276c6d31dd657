package io.windlass.kernel.scrub;

import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The files of a data directory that have one format, with their check and their repair. */
public record FileKind(String name, Pattern paths, Check check, Repair repair) {
    /** The ending of a file that says that its namesake has lost data. */
    public static final String LOSS = ".damaged";

    /** A file may change while it is read, so damage counts only if this many checks in a row find it. */
    static final int READS = 3;

    /** Begins to check a file, which its node may be writing. */
    @FunctionalInterface
    public interface Check {
        FileCheck open(ReadableDisk disk, String path) throws IOException;
    }

    /** The remedies for damage. The owner of a {@link Scrub} carries them out. */
    public enum Repair {
        /** Other replicas send the damaged entries. */
        FETCH_ENTRIES,
        /** The replica is rebuilt from the others. */
        REBUILD_REPLICA,
        /** The file is written again from memory, or from its copy. */
        REWRITE,
        /** The file is derived or dispensable. */
        DELETE,
        /** The sound records are kept, and a {@link #LOSS} file is left. */
        SALVAGE,
        /** The store fetches the lost data from other nodes, and deletes the {@link #LOSS} file. */
        REFETCH,
        /** Damage is only reported. */
        NONE
    }

    public FileKind(String name, String paths, Check check, Repair repair) {
        this(name, Pattern.compile(paths), check, repair);
    }

    /** Files whose damage does no harm. */
    public static FileKind unchecked(String name, String paths) {
        return new FileKind(name, paths, (disk, path) -> FileCheck.DONE, Repair.NONE);
    }

    /** The first of {@code kinds} that has this path. */
    public static Optional<FileKind> of(List<FileKind> kinds, String path) {
        return kinds.stream().filter(kind -> kind.paths.matcher(path).matches()).findFirst();
    }

    /** Checks the files directly inside a directory, and throws the first damage. */
    public static void requireSound(List<FileKind> kinds, ReadableDisk disk, String directory) throws IOException {
        for (String name : disk.list(directory)) {
            Optional<String> damage = damage(kinds, disk, directory + "/" + name);
            if (damage.isPresent()) {
                throw new CorruptFileException(damage.get());
            }
        }
    }

    /** Checks a whole file without pauses; empty if it is sound, gone, or of none of the kinds. */
    public static Optional<String> damage(List<FileKind> kinds, ReadableDisk disk, String path) throws IOException {
        Optional<FileKind> kind = of(kinds, path);
        for (int read = 1; kind.isPresent(); read++) {
            try {
                kind.get().check.open(disk, path).finish();
                break;
            } catch (IOException failure) {
                if (read == READS) {
                    return judge(disk, path, failure);
                }
            }
        }
        return Optional.empty();
    }

    /** The damage that a failed check shows; empty if the file is gone. Rethrows a failure that says nothing of it. */
    static Optional<String> judge(ReadableDisk disk, String path, IOException failure) throws IOException {
        if (failure instanceof CorruptFileException corrupt) {
            return Optional.of(corrupt.damage());
        }
        if ("Input/output error".equals(failure.getMessage())) {
            return Optional.of("the disk cannot read the file " + path);
        }
        int slash = path.lastIndexOf('/');
        if (disk.list(path.substring(0, Math.max(0, slash))).contains(path.substring(slash + 1))) {
            throw failure;
        }
        return Optional.empty();
    }
}
