package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.KeptRefill;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.log.SegmentScan;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskPressure;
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
 * Writes one segment or kept file anew, with data of other members. They may cut their logs differently, so the
 * frames of a segment are fetched by index, and a kept file is a {@link KeptRefill} from the files of a {@link
 * StateOffer}.
 *
 * <p>Used on the reader's loop.
 */
final class LogRepair {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

    /** The number of times that each node is asked for a frame: it may be starting too. */
    private static final int ROUNDS = 3;

    private static final long PAUSE_NANOS = 500_000_000L;

    /** A size that makes a draft write large pieces, and take no recycled file. */
    private static final long DRAFT_BYTES = 512 << 10;

    private final LogSettings log;
    private final List<String> others;
    private final Fetcher fetcher;
    private final Loop loop;
    private final Consumer<Boolean> onDone;
    private final OpenFiles open = new OpenFiles();
    private Optional<String> damage = Optional.empty();
    private SealedSegment segment;
    private SegmentScan scan;
    private boolean isSealed;
    private int misses;
    private int missesMax;

    private interface Taker {
        void take(byte[] data) throws IOException;
    }

    LogRepair(RaftSettings settings, Fetcher fetcher, Loop loop, Consumer<Boolean> onDone) {
        this.log = settings.log();
        this.others = settings.others();
        this.fetcher = fetcher;
        this.loop = loop;
        this.onDone = onDone;
    }

    /**
     * Begins with the file named {@code first}: a segment that is sealed as of {@code commitIndex},
     * a kept file, or the newest segment of a member that {@code isStopped}.
     */
    void begin(Disk disk, long first, long commitIndex, boolean isStopped) {
        attempt(() -> {
            Optional<KeptFiles.Entry> kept = log.plainSegments(disk).contains(first)
                    ? Optional.empty()
                    : KeptFiles.load(disk, log).find(first);
            if (kept.isPresent()) {
                missesMax = others.size();
                new Refill(disk, kept.get()).begin();
                return;
            }
            Optional<SealedSegment> sealed = SealedSegment.list(disk, log, commitIndex).stream()
                    .filter(one -> one.first() == first)
                    .findFirst();
            isSealed = sealed.isPresent();
            if (!isSealed
                    && !(isStopped
                            && first <= commitIndex
                            && log.plainSegments(disk).contains(first))) {
                throw new IOException(log.path(first) + " is missing or not sealed");
            }
            segment = sealed.orElse(new SealedSegment(first, commitIndex, false));
            scan = open.add(SegmentScan.copying(disk, log, segment, segment));
            if (!isSealed) {
                scan.keepRest();
            }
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
        if (!isSealed && damage.isEmpty() && scan.nextIndex() > segment.last()) {
            throw new IOException("the damage lies behind the entries that are known as committed");
        }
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
        } else if (scan.nextIndex() > lastFetched()) {
            throw found;
        } else {
            missesMax = misses + ROUNDS * others.size();
            fetchFrames();
        }
    }

    /**
     * The newest segment must have its last committed entry itself. Damage that reaches so far may have taken later
     * entries too, on which a leader counts.
     */
    private long lastFetched() {
        return isSealed ? segment.last() : segment.last() - 1;
    }

    private void fetchFrames() {
        fetch(Donor.framesRequest(scan.nextIndex(), lastFetched()), this::fetchFrames, frames -> {
            boolean isTaken;
            try {
                isTaken = scan.patch(frames);
            } catch (IOException unwritten) {
                // The copy has a gap now, so no other node is asked.
                missesMax = 0;
                throw unwritten;
            }
            if (!isTaken) {
                throw new IOException("its entry " + scan.nextIndex() + " is unreadable too");
            }
            goOn();
        });
    }

    /** Asks the current node. If its answer is of no use, {@code again} runs with the next one. */
    private void fetch(byte[] request, DiskStep again, Taker taker) {
        if (others.isEmpty()) {
            end(false);
            return;
        }
        String node = others.get(misses % others.size());
        fetcher.fetch(node, "", request, answer -> {
            try {
                taker.take(answer.orElseThrow(() -> new IOException("it has sent no data")));
            } catch (IOException | RuntimeException e) {
                if (++misses < missesMax) {
                    loop.schedule(() -> attempt(again), PAUSE_NANOS);
                } else {
                    LOG.warn(
                            "partition {} cannot repair its log from node {}: {}",
                            log.partition(),
                            node,
                            e.getMessage());
                    end(false);
                }
            }
        });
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

    /** The copy of a kept file, which begins again with each node. */
    private final class Refill {
        private final Disk disk;
        private final KeptFiles.Entry file;
        private final String path;

        Refill(Disk disk, KeptFiles.Entry file) {
            this.disk = disk;
            this.file = file;
            this.path = KeptFiles.beside(log).path(file.name());
        }

        void begin() {
            close();
            fetch(Donor.offerRequest(), this::begin, data -> offered(StateOffer.decode(data)));
        }

        private void offered(StateOffer offer) throws IOException {
            KeptFiles kept = offer.catalog().length == 0 ? KeptFiles.NONE : KeptFiles.decode(log, offer.catalog());
            List<KeptFiles.Entry> sources = offer.sourcesOf(file, kept);
            DiskDraft draft = open.add(disk.draft(path, DRAFT_BYTES));
            copy(kept, new KeptRefill(log.partition(), file, sources, draft::append), draft);
        }

        private void copy(KeptFiles kept, KeptRefill refill, DiskDraft draft) throws IOException {
            int length = Math.min(Donor.PIECE_BYTES_MAX, log.frameBytesMax());
            if (!disk.hasRoom(length) || disk.pressure() == DiskPressure.CRITICAL) {
                throw new IOException("the disk is full: make room");
            }
            long source = refill.source().name();
            LogSettings place = kept.find(source).isPresent() ? KeptFiles.beside(log) : log;
            String name = place.path(source).substring(log.directory().length());
            fetch(Donor.pieceRequest(name, refill.offset(), length), this::begin, piece -> {
                if (refill.take(piece)) {
                    copy(kept, refill, draft);
                } else {
                    draft.finish();
                    LOG.warn("partition {} has repaired {}", log.partition(), path);
                    end(true);
                }
            });
        }
    }
}
