package io.windlass.kernel.simulation;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskFile;
import io.windlass.kernel.ports.DiskPath;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.Entropy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A deterministic in-memory disk that behaves as badly as the contract of {@link Disk} allows.
 *
 * <p>A power failure ({@link #crash}) keeps any subset of the unsynced 512-byte sectors, in any
 * order, and either the old or the new target of an unsynced file name. A failed sync silently
 * drops sectors in the same way, and the next sync succeeds, so a caller that retries loses data.
 * Used by one thread.
 */
public final class SimulatedDisk implements Disk {
    private final Entropy entropy;
    private final TreeMap<String, Sectors> names = new TreeMap<>();

    /** For each name changed since its directory was synced: the file that a crash may restore. */
    private final TreeMap<String, Optional<Sectors>> unsyncedNames = new TreeMap<>();

    private final Set<String> open = new HashSet<>();
    private final Map<Operation, Integer> faults = new EnumMap<>(Operation.class);
    private StepHook hook = what -> {};

    /** Files that were lost while not in use, kept to be restored as from a backup. */
    private final TreeMap<String, Sectors> lost = new TreeMap<>();

    private Space space = Space.ENOUGH;
    private long firstPart = Long.MAX_VALUE;
    private boolean running = true;
    private int life;

    /** An empty disk whose faults are drawn from {@code entropy}. */
    public SimulatedDisk(Entropy entropy) {
        this.entropy = entropy;
    }

    public enum Operation {
        CREATE,
        REPLACE,
        WRITE,
        SYNC
    }

    public enum Space {
        ENOUGH,
        /** No space for new or growing files; a remainder is left for small ones. */
        FULL,
        EXHAUSTED
    }

    /** Called before each change of the medium; may call {@link #crash} or {@link #kill}. */
    public interface StepHook {
        /** Receives the next step, for example {@code sync log/1/000001.log}. */
        void beforeStep(String what);
    }

    /** Sets the hook that runs before each step; a crash in the hook cancels the step. */
    public void beforeStep(StepHook hook) {
        this.hook = hook;
    }

    /** Fills or frees the disk; space that is already allocated stays writable. */
    public void full(boolean noSpace) {
        space(noSpace ? Space.FULL : Space.ENOUGH);
    }

    public void space(Space left) {
        space = left;
    }

    /** Allocates only {@code bytes} of each new file at first, and the rest on demand. */
    public void fillsFirst(long bytes) {
        firstPart = bytes;
    }

    public List<String> paths() {
        return List.copyOf(names.keySet());
    }

    /** The content of a file, lost ones as well, and which of its bytes are damaged. */
    public Content content(String path) {
        Sectors content = names.containsKey(path) ? names.get(path) : lost.get(path);
        byte[] bytes = new byte[(int) content.bytes()];
        content.read(0, ByteBuffer.wrap(bytes), bytes.length);
        return new Content(bytes, content.damage(), !names.containsKey(path));
    }

    /**
     * The content of a file.
     *
     * @param bytes the current bytes
     * @param damage the original values at the damaged offsets
     * @param isLost true if the file is missing
     */
    public record Content(byte[] bytes, SortedMap<Long, Byte> damage, boolean isLost) {
        /** The bytes as they were before the damage. */
        public byte[] before() {
            byte[] before = bytes.clone();
            damage.forEach((at, old) -> before[Math.toIntExact(at)] = old);
            return before;
        }

        public boolean isDamaged(long from, long until) {
            return !damage.subMap(from, until).isEmpty();
        }
    }

    /** Flips bits of one byte, in all its versions. */
    public void flip(String path, long offset, int mask) {
        names.get(path).flip(offset, mask);
    }

    /** Loses a file that nobody has open. */
    public void lose(String path) {
        Invariant.hold(!open.contains(path), "a file that is open was to be lost: " + path);
        unsyncedNames.remove(path);
        lost.put(path, names.remove(path));
    }

    /** The files that are lost, or have flipped bits that were not overwritten. */
    public Set<String> damaged() {
        Set<String> damaged = new TreeSet<>(lost.keySet());
        damaged.removeAll(names.keySet());
        names.forEach((path, content) -> {
            if (content.isDamaged()) {
                damaged.add(path);
            }
        });
        return damaged;
    }

    /** Puts a damaged file back as it was, as from a backup. */
    public void repair(String path) {
        Optional.ofNullable(lost.remove(path)).ifPresent(found -> names.putIfAbsent(path, found));
        Optional.ofNullable(names.get(path)).ifPresent(Sectors::repair);
    }

    /** Lets the {@code nth} call from now (1 is the next one) fail with an I/O error. */
    public void fail(Operation operation, int nth) {
        Invariant.hold(nth >= 1, "calls are counted from 1");
        faults.put(operation, nth);
    }

    /**
     * A power failure: each unsynced write is kept or lost at random, and all calls fail until
     * {@link #restart}. Files that were open fail permanently.
     */
    public void crash() {
        kill();
        names.values().forEach(content -> content.settle(entropy));
        unsyncedNames.forEach(this::settleName);
        unsyncedNames.clear();
    }

    /** Kills only the process: all writes, synced or not, stay until a later crash. */
    public void kill() {
        life++;
        running = false;
        open.clear();
        faults.clear();
    }

    /** Replaces the disk with an empty one, while no process uses it. */
    public void wipe() {
        Invariant.hold(!running, "a disk that is in use was to be replaced");
        names.clear();
        unsyncedNames.clear();
        lost.clear();
    }

    /** Lets a new process use the disk. */
    public void restart() {
        running = true;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        check(life);
        String start = DiskPath.directory(directory).isEmpty() ? "" : directory + "/";
        List<String> found = new ArrayList<>();
        for (String path : names.keySet()) {
            if (path.startsWith(start) && path.indexOf('/', start.length()) < 0) {
                found.add(path.substring(start.length()));
            }
        }
        return found;
    }

    @Override
    public Optional<byte[]> read(String path) throws IOException {
        check(life);
        Sectors content = names.get(DiskPath.file(path));
        if (content == null) {
            return Optional.empty();
        }
        step("sync the name of " + path);
        unsyncedNames.remove(path);
        byte[] bytes = new byte[(int) content.bytes()];
        content.read(0, ByteBuffer.wrap(bytes), bytes.length);
        return Optional.of(bytes);
    }

    @Override
    public void replace(String path, byte[] bytes) throws IOException {
        DiskPath.file(path);
        step("write the new " + path);
        if (space == Space.EXHAUSTED) {
            throw noSpace(path);
        }
        boolean failing = failsNow(Operation.REPLACE);
        if (failing && entropy.next() < 0) {
            throw failure("replace " + path);
        }
        Sectors content = new Sectors(bytes.length, bytes.length);
        content.write(0, ByteBuffer.wrap(bytes));
        content.sync();
        step("rename the new " + path);
        bind(path, content);
        if (failing) {
            throw failure("replace " + path);
        }
        step("sync the name of " + path);
        unsyncedNames.remove(path);
    }

    @Override
    public DiskDraft draft(String path, long bytes) throws IOException {
        check(life);
        return new SimulatedDraft(this, path);
    }

    @Override
    public DiskFile create(String path, long bytes) throws IOException {
        Invariant.hold(bytes > 0, "a file of no bytes");
        check(life);
        if (names.containsKey(DiskPath.file(path))) {
            throw new FileAlreadyExistsException(path);
        }
        if (space != Space.ENOUGH) {
            throw noSpace(path);
        }
        step("create " + path);
        boolean failing = failsNow(Operation.CREATE);
        if (failing && entropy.next() < 0) {
            throw failure("create " + path);
        }
        Sectors content = new Sectors(bytes, firstPart);
        bind(path, content);
        if (failing) {
            throw failure("create " + path);
        }
        step("sync the name of " + path);
        unsyncedNames.remove(path);
        return opened(path, content);
    }

    @Override
    public DiskFile open(String path) throws IOException {
        check(life);
        Sectors content = names.get(DiskPath.file(path));
        if (content == null) {
            throw new NoSuchFileException(path);
        }
        if (open.contains(path)) {
            throw new IOException("the file " + path + " is open already");
        }
        step("open " + path);
        content.sync();
        unsyncedNames.remove(path);
        return opened(path, content);
    }

    @Override
    public void delete(String path) throws IOException {
        check(life);
        Sectors content = names.get(DiskPath.file(path));
        lost.remove(path);
        if (content == null) {
            return;
        }
        Invariant.hold(!open.contains(path), "a file that is open was to be removed: " + path);
        step("remove " + path);
        names.remove(path);
        unsyncedNames.putIfAbsent(path, Optional.of(content));
        step("sync the name of " + path);
        unsyncedNames.remove(path);
    }

    @Override
    public void deleteTree(String directory) throws IOException {
        Set<String> below = names.subMap(directory + "/", directory + "0").keySet();
        for (String path : List.copyOf(below)) {
            delete(path);
        }
    }

    @Override
    public boolean hasRoom(long bytes) throws IOException {
        check(life);
        return space == Space.ENOUGH;
    }

    @Override
    public DiskReader reader(String path) throws IOException {
        check(life);
        Sectors content = names.get(DiskPath.file(path));
        if (content == null) {
            throw new NoSuchFileException(path);
        }
        return new SimulatedFile(this, path, content, life, () -> {});
    }

    /** Names the next change of the medium and lets the simulator crash before it. */
    void step(String what) throws IOException {
        int before = life;
        check(before);
        hook.beforeStep(what);
        check(before);
    }

    /** Throws if the process that started in generation {@code since} is dead. */
    void check(int since) throws IOException {
        if (!isAlive(since)) {
            throw new IOException("the process that used this disk is dead");
        }
    }

    boolean isAlive(int since) {
        return running && life == since;
    }

    /** Counts a call down and says whether it is the one to fail. */
    boolean failsNow(Operation operation) {
        int left = faults.getOrDefault(operation, 0);
        if (left > 1) {
            faults.put(operation, left - 1);
        } else {
            faults.remove(operation);
        }
        return left == 1;
    }

    /** Allocates space for a file up to {@code end}, if the disk has any. */
    boolean fills(Sectors content, long end) {
        if (end > content.filled() && space != Space.ENOUGH) {
            return false;
        }
        content.fill(end);
        return true;
    }

    static IOException noSpace(String path) {
        return new IOException("no space left for " + path);
    }

    static IOException failure(String what) {
        return new IOException("simulated input/output error: " + what);
    }

    Entropy entropy() {
        return entropy;
    }

    private DiskFile opened(String path, Sectors content) {
        open.add(path);
        return new SimulatedFile(this, path, content, life, () -> open.remove(path));
    }

    private void bind(String path, Sectors content) {
        Optional<Sectors> before = Optional.ofNullable(names.put(path, content));
        unsyncedNames.putIfAbsent(path, before);
    }

    private void settleName(String path, Optional<Sectors> before) {
        if (entropy.next() < 0) {
            before.ifPresentOrElse(old -> names.put(path, old), () -> names.remove(path));
        }
    }
}
