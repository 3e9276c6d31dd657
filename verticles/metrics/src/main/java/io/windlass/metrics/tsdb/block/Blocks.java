package io.windlass.metrics.tsdb.block;

import io.windlass.edge.disk.LossMarks;
import io.windlass.kernel.scrub.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blocks of a store, in the order in which their samples came. One thread at a time removes
 * blocks; any thread adds and reads them.
 */
public final class Blocks {
    private static final Logger LOG = LoggerFactory.getLogger(Blocks.class);
    private static final String DRAFT = ".draft";

    private final Path directory;
    private final ReadWriteLock mappings = new ReentrantReadWriteLock();
    private volatile List<SampleBlock> all = List.of();
    private volatile List<Path> losses = List.of();

    private Blocks(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens the blocks of a directory. Sets damaged ones aside, and deletes drafts and the blocks
     * that a sound one supersedes.
     */
    public static Blocks open(Path directory) throws IOException {
        Blocks blocks = new Blocks(directory);
        List<SampleBlock> opened = new ArrayList<>();
        for (Path file : blocks.files()) {
            Optional<BlockName> name = BlockName.of(file);
            if (file.toString().endsWith(DRAFT)) {
                Files.delete(file);
            } else if (name.isPresent()) {
                Optional<SampleBlock> block = SampleBlock.open(name.get(), file);
                block.ifPresent(opened::add);
                if (block.isEmpty()) {
                    blocks.setAside(file);
                }
            }
        }
        List<BlockName> names = opened.stream().map(SampleBlock::name).toList();
        blocks.replace(List.of(), opened);
        blocks.replace(
                opened.stream()
                        .filter(one -> names.stream().anyMatch(one.name()::isWithin))
                        .toList(),
                List.of());
        blocks.countSetAside();
        return blocks;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> found = Files.list(directory)) {
            return found.toList();
        }
    }

    private void setAside(Path file) throws IOException {
        Path aside = file.resolveSibling(file.getFileName() + FileKind.LOSS);
        Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
        LOG.error("the damaged block {} is set aside as {}: check the disk", file, aside.getFileName());
        countSetAside();
    }

    /** Counts the files that were set aside, which an operator may have deleted. */
    public void countSetAside() throws IOException {
        losses = LossMarks.in(directory);
    }

    /** The marks of lost samples that were counted and still exist. */
    public List<Path> losses() {
        return losses.stream().filter(Files::exists).toList();
    }

    /** The number of damaged blocks: those set aside, and those that are still read in part. */
    public long damaged() {
        return losses().size() + all.stream().filter(SampleBlock::isDamaged).count();
    }

    /** Runs {@code reader}; the blocks that it gets from {@link #all} stay mapped meanwhile. */
    public <T> T reading(Supplier<T> reader) {
        mappings.readLock().lock();
        try {
            return reader.get();
        } finally {
            mappings.readLock().unlock();
        }
    }

    /** The blocks. Only the thread that replaces them may read them outside {@link #reading}. */
    public List<SampleBlock> all() {
        return all;
    }

    /** The newest seal in any block. */
    public long lastSeal() {
        return all.stream().mapToLong(block -> block.name().last()).max().orElse(0);
    }

    /** Whether a block of a day has the samples of that seal, or of a later one. */
    public boolean hasSeal(long day, long seal) {
        return all.stream()
                .anyMatch(one -> one.name().day() == day && one.name().last() >= seal);
    }

    /** The highest series id in any block. */
    public int lastSeries() {
        return all.stream().mapToInt(SampleBlock::lastSeries).max().orElse(0);
    }

    /** The ids of the series that have samples in any block. */
    public BitSet series() {
        BitSet ids = new BitSet();
        all.forEach(block -> block.series(ids::set));
        return ids;
    }

    /** The day of the oldest block; the largest number if there is none. */
    public long firstDay() {
        List<SampleBlock> now = all;
        return now.isEmpty() ? Long.MAX_VALUE : now.get(0).name().day();
    }

    /** Releases the mappings of a store that does not open. */
    public void unmapAll() {
        all.forEach(this::unmap);
    }

    public long length() {
        return all.stream().mapToLong(SampleBlock::length).sum();
    }

    public BlockWriter write(BlockName name) throws IOException {
        return new BlockWriter(directory.resolve(name.toString()));
    }

    public SampleBlock open(BlockName name) throws IOException {
        Path file = directory.resolve(name.toString());
        return SampleBlock.open(name, file)
                .orElseThrow(() -> new IOException(file + " was written damaged: check the disk"));
    }

    /** Replaces {@code old} with {@code fresh}, atomically for readers. */
    public void replace(Collection<SampleBlock> old, Collection<SampleBlock> fresh) throws IOException {
        synchronized (this) {
            List<SampleBlock> next = new ArrayList<>(all);
            next.removeAll(old);
            next.addAll(fresh);
            next.sort(Comparator.comparing(SampleBlock::name, BlockName.ORDER));
            all = List.copyOf(next);
        }
        for (SampleBlock block : old) {
            unmap(block);
            if (fresh.stream().anyMatch(one -> one.name().equals(block.name()))) {
                if (block.isDamaged()) {
                    LossMarks.add(block.file());
                }
                continue;
            }
            if (block.isDamaged()) {
                setAside(block.file());
            } else {
                Files.deleteIfExists(block.file());
            }
        }
    }

    private void unmap(SampleBlock block) {
        mappings.writeLock().lock();
        try {
            block.unmap();
        } finally {
            mappings.writeLock().unlock();
        }
    }
}
