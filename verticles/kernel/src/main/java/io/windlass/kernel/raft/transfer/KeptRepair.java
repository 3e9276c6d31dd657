package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.log.History;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.KeptRefill;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.ports.Disk;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.raft.replica.OpenFiles;
import io.windlass.kernel.snapshot.Loaded;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces one of the {@link KeptFiles} by a {@link KeptRefill} from the files of a {@link
 * StateOffer}. It tries each other node once. Used on the reader's loop.
 */
final class KeptRepair implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(KeptRepair.class);

    /** A size that makes a draft write large pieces, and take no recycled file. */
    private static final long DRAFT_BYTES = 512 << 10;

    private final Disk disk;
    private final LogSettings log;
    private final KeptFiles.Entry file;
    private final String path;
    private final Fetcher fetcher;
    private final Iterator<String> others;
    private final Consumer<Boolean> onDone;
    private final OpenFiles open = new OpenFiles();
    private String node;

    KeptRepair(
            Disk disk,
            LogSettings log,
            KeptFiles.Entry file,
            Fetcher fetcher,
            List<String> others,
            Consumer<Boolean> onDone) {
        this.disk = disk;
        this.log = log;
        this.file = file;
        this.path = KeptFiles.beside(log).path(file.name());
        this.fetcher = fetcher;
        this.others = others.iterator();
        this.onDone = onDone;
    }

    /** Begins with the next node. */
    void begin() {
        if (others.hasNext()) {
            node = others.next();
            fetch(Donor.offerRequest(), data -> offered(StateOffer.decode(data)));
        } else {
            onDone.accept(false);
        }
    }

    @Override
    public void close() {
        open.close();
    }

    /** The other node has dropped the events before its snapshot that none of its files has. */
    private void offered(StateOffer offer) throws IOException {
        Loaded snapshot = Loaded.decode(offer.manifest());
        KeptFiles kept = offer.catalog().length == 0 ? KeptFiles.NONE : KeptFiles.decode(log, offer.catalog());
        List<KeptFiles.Entry> sources = new ArrayList<>(kept.files());
        sources.addAll(segments(snapshot));
        sources.removeIf(one -> one.end() <= file.first() || one.first() >= file.end());
        if (sources.isEmpty() || snapshot.from().sequence() + 1 < file.end()) {
            throw new IOException("it lacks these events");
        }
        DiskDraft draft = open.add(disk.draft(path, DRAFT_BYTES));
        copy(kept, new KeptRefill(log.partition(), file, sources, draft::append), draft);
    }

    private static List<KeptFiles.Entry> segments(Loaded snapshot) {
        List<KeptFiles.Entry> segments = new ArrayList<>();
        List<History.Begin> begins = snapshot.segments();
        for (int i = 0; i < begins.size(); i++) {
            long end = i + 1 < begins.size()
                    ? begins.get(i + 1).firstSequence()
                    : snapshot.from().sequence() + 1;
            History.Begin begin = begins.get(i);
            segments.add(new KeptFiles.Entry(begin.segment(), begin.firstSequence(), end, 0, 0));
        }
        return segments;
    }

    private void copy(KeptFiles kept, KeptRefill refill, DiskDraft draft) throws IOException {
        int length = Math.min(Donor.PIECE_BYTES_MAX, log.frameBytesMax());
        if (!disk.hasRoom(length) || disk.pressure() == DiskPressure.CRITICAL) {
            throw new IOException("the disk is full: make room");
        }
        long source = refill.source().name();
        LogSettings place = kept.find(source).isPresent() ? KeptFiles.beside(log) : log;
        String name = place.path(source).substring(log.directory().length());
        fetch(Donor.pieceRequest(name, refill.offset(), length), piece -> {
            if (refill.take(piece)) {
                copy(kept, refill, draft);
            } else {
                finish(draft);
            }
        });
    }

    private void finish(DiskDraft draft) throws IOException {
        draft.finish();
        close();
        LOG.warn("partition {} has repaired {} from node {}", log.partition(), path, node);
        onDone.accept(true);
    }

    private void fetch(byte[] request, Taker receiver) {
        fetcher.fetch(node, "", request, answer -> {
            try {
                receiver.take(answer.orElseThrow(() -> new IOException("it has sent no data")));
            } catch (IOException | RuntimeException e) {
                LOG.warn("partition {} cannot repair {} from node {}: {}", log.partition(), path, node, e.getMessage());
                close();
                begin();
            }
        });
    }

    private interface Taker {
        void take(byte[] data) throws IOException;
    }
}
