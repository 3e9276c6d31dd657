package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.log.SegmentScan;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.raft.replica.DiskStep;
import io.windlass.kernel.raft.replica.OpenFiles;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one sealed segment anew, with the frames of other members where its own are damaged.
 * Members may cut their logs into segments differently, so frames are fetched by index.
 *
 * <p>Used on the reader's loop.
 */
final class SegmentRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

    /** The number of times that each node is asked for a frame: it may be starting too. */
    private static final int ROUNDS = 3;

    private static final long PAUSE_NANOS = 500_000_000L;

    private final LogSettings log;
    private final List<String> others;
    private final Fetcher fetcher;
    private final Loop loop;
    private final Consumer<Boolean> onDone;
    private final OpenFiles open = new OpenFiles();
    private Optional<String> damage = Optional.empty();
    private SealedSegment segment;
    private SegmentScan scan;
    private int misses;

    SegmentRepair(RaftSettings settings, Fetcher fetcher, Loop loop, Consumer<Boolean> onDone) {
        this.log = settings.log();
        this.others = settings.others();
        this.fetcher = fetcher;
        this.loop = loop;
        this.onDone = onDone;
    }

    /**
     * Begins with the file named {@code first}: a segment that is sealed as of {@code commitIndex},
     * or a kept file, which goes to a {@link KeptRepair}.
     */
    void begin(Disk disk, long first, long commitIndex) {
        attempt(() -> {
            Optional<KeptFiles.Entry> kept = log.plainSegments(disk).contains(first)
                    ? Optional.empty()
                    : KeptFiles.load(disk, log).find(first);
            if (kept.isPresent()) {
                open.add(new KeptRepair(disk, log, kept.get(), fetcher, others, this::end))
                        .begin();
                return;
            }
            segment = SealedSegment.list(disk, log, commitIndex).stream()
                    .filter(one -> one.first() == first)
                    .findFirst()
                    .orElseThrow(() -> new IOException(log.path(first) + " is missing or not sealed"));
            scan = open.add(SegmentScan.copying(disk, log, segment, segment));
            goOn();
        });
    }

    void close() {
        open.close();
    }

    private void goOn() {
        loop.execute(() -> attempt(this::step));
    }

    private void step() throws IOException {
        try {
            if (scan.step()) {
                goOn();
            } else {
                damage.ifPresent(found -> LOG.warn("partition {} has repaired its log: {}", log.partition(), found));
                end(damage.isPresent());
            }
        } catch (DamagedLogException found) {
            mend(found);
        }
    }

    private void mend(DamagedLogException found) throws IOException {
        if (!found.segment().equals(Optional.of(segment.first()))) {
            throw found;
        }
        damage = damage.or(() -> Optional.of(found.damage()));
        if (scan.skip()) {
            goOn();
        } else {
            fetch(ROUNDS * others.size());
        }
    }

    private void fetch(int attemptsLeft) throws IOException {
        if (attemptsLeft == 0) {
            throw new IOException("no other node has sent entry " + scan.nextIndex());
        }
        String node = others.get(misses % others.size());
        byte[] request = Donor.framesRequest(scan.nextIndex(), segment.last());
        fetcher.fetch(node, "", request, frames -> attempt(() -> patch(frames, attemptsLeft - 1)));
    }

    private void patch(Optional<byte[]> frames, int attemptsLeft) throws IOException {
        if (frames.isPresent() && scan.patch(frames.get())) {
            goOn();
            return;
        }
        misses++;
        loop.schedule(() -> attempt(() -> fetch(attemptsLeft)), PAUSE_NANOS);
    }

    private void attempt(DiskStep step) {
        try {
            step.run();
        } catch (IOException e) {
            LOG.warn("partition {} cannot repair its log: {}", log.partition(), e.getMessage());
            end(false);
        }
    }

    private void end(boolean isRepaired) {
        close();
        onDone.accept(isRepaired);
    }
}
