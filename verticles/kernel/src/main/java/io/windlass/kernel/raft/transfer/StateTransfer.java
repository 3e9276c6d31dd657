package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.log.KeptRewrite;
import io.windlass.kernel.log.LogCopy;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.DiskDraft;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.raft.replica.DiskStep;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.OpenFiles;
import io.windlass.kernel.snapshot.Loaded;
import io.windlass.kernel.snapshot.SnapshotCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the state snapshot and the log of another member, for a member that lacks entries which
 * have gone, and checks the copy. The member votes with its old log meanwhile.
 *
 * <p>The donor goes on removing old files. An attempt that misses one ends, and the next attempt
 * keeps the files that are still offered. Used on the reader's loop.
 */
final class StateTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(StateTransfer.class);
    private static final long PAUSE_NANOS = 1_000_000_000L;

    /** The time after which the files of an attempt that nobody continues are removed. */
    private static final long KEPT_NANOS = 60_000_000_000L;

    private static final int CHECKED_FRAMES = 256;
    private static final int CHECKED_BYTES = 4 << 20;

    private final IncomingState incoming;
    private final Fetcher fetcher;
    private final Loop loop;
    private final LongUnaryOperator pauseNanos;
    private final Consumer<StateOffer> onCopied;
    private final Set<StateOffer.Item> copied = new HashSet<>();
    private final OpenFiles open = new OpenFiles();
    private String donor = "";
    private boolean isBusy;
    private int attempts;

    /**
     * @param pauseNanos the pause after a number of bytes
     * @param onCopied commits the copy, or calls {@link #rest}
     */
    StateTransfer(
            IncomingState incoming,
            Fetcher fetcher,
            Loop loop,
            LongUnaryOperator pauseNanos,
            Consumer<StateOffer> onCopied) {
        this.pauseNanos = pauseNanos;
        this.incoming = incoming;
        this.fetcher = fetcher;
        this.loop = loop;
        this.onCopied = onCopied;
    }

    /** Begins to copy from a member, unless an attempt is under way. */
    void begin(String member) {
        if (isBusy) {
            return;
        }
        isBusy = true;
        attempts++;
        if (!member.equals(donor)) {
            copied.clear();
        }
        donor = member;
        fetch(Donor.offerRequest(), data -> offered(StateOffer.decode(data)));
    }

    /** Ends the attempt; the next one may begin after a pause. */
    void rest() {
        close();
        int ended = attempts;
        loop.schedule(() -> isBusy = false, PAUSE_NANOS);
        loop.schedule(() -> attempt(() -> discard(ended)), KEPT_NANOS);
    }

    void close() {
        open.close();
    }

    private void discard(int ended) throws IOException {
        if (attempts == ended) {
            copied.clear();
            isBusy = true;
            incoming.keepOnly(Set.of());
            isBusy = false;
        }
    }

    private void offered(StateOffer offer) throws IOException {
        LOG.info(
                "partition {} is behind the retained log: it copies a" + " snapshot of {} bytes from node {}",
                incoming.own().partition(),
                offer.items().stream().mapToLong(StateOffer.Item::bytes).sum(),
                Member.node(donor));
        copied.retainAll(Set.copyOf(offer.items()));
        incoming.keepOnly(Set.copyOf(
                copied.stream().map(item -> incoming.path(item.name())).toList()));
        incoming.disk().replace(incoming.path(offer.manifestName()), offer.manifest());
        if (offer.catalog().length > 0) {
            incoming.disk().replace(KeptFiles.path(incoming.log()), offer.catalog());
        }
        copyNext(
                offer,
                offer.items().stream()
                        .filter(item -> !copied.contains(item))
                        .toList()
                        .iterator());
    }

    private void copyNext(StateOffer offer, Iterator<StateOffer.Item> left) throws IOException {
        close();
        if (!left.hasNext()) {
            check(offer);
            return;
        }
        StateOffer.Item item = left.next();
        if (!incoming.disk().hasRoom(item.bytes())) {
            throw new IOException("the disk is full: make room");
        }
        DiskDraft draft = open.add(incoming.disk().draft(incoming.path(item.name()), item.bytes()));
        copy(item, draft, 0, () -> copyNext(offer, left));
    }

    private void copy(StateOffer.Item item, DiskDraft draft, long offset, DiskStep then) throws IOException {
        if (offset == item.bytes()) {
            draft.finish();
            copied.add(item);
            then.run();
            return;
        }
        int most = Math.min(Donor.PIECE_BYTES_MAX, incoming.own().frameBytesMax());
        int length = (int) Math.min(most, item.bytes() - offset);
        fetch(Donor.pieceRequest(item.name(), offset, length), data -> {
            draft.append(ByteBuffer.wrap(data));
            DiskStep next = () -> copy(item, draft, offset + data.length, then);
            loop.schedule(() -> attempt(next), pauseNanos.applyAsLong(data.length));
        });
    }

    /** Reads everything as a backup does. After a failure all files are copied again. */
    private void check(StateOffer offer) throws IOException {
        copied.clear();
        Loaded snapshot = new SnapshotCopy(incoming.disk(), incoming.log(), CopyTarget.NONE)
                .copy()
                .orElseThrow(() -> new IOException("the copied snapshot is damaged"));
        ByteBuffer block = ByteBuffer.allocate(CHECKED_BYTES);
        LogCopy log = open.add(new LogCopy(incoming.disk(), incoming.log(), CopyTarget.NONE, block));
        log.beginWith(snapshot.segments().get(0));
        check(offer, log);
    }

    private void check(StateOffer offer, LogCopy log) throws IOException {
        long until = Math.min(offer.index(), log.index() + CHECKED_FRAMES);
        log.until(new LogCopy.Bounds(until, Integer.MAX_VALUE, Long.MAX_VALUE), index -> {});
        if (until < offer.index()) {
            loop.execute(() -> attempt(() -> check(offer, log)));
        } else {
            checkKept(
                    offer,
                    KeptFiles.load(incoming.disk(), incoming.log()).files().iterator());
        }
    }

    private void checkKept(StateOffer offer, Iterator<KeptFiles.Entry> left) throws IOException {
        close();
        if (left.hasNext()) {
            checkKept(
                    offer,
                    left,
                    open.add(KeptRewrite.copy(incoming.disk(), incoming.log(), left.next(), CopyTarget.NONE)));
        } else {
            onCopied.accept(offer);
        }
    }

    private void checkKept(StateOffer offer, Iterator<KeptFiles.Entry> left, KeptRewrite file) throws IOException {
        DiskStep next = file.step() ? () -> checkKept(offer, left, file) : () -> checkKept(offer, left);
        loop.execute(() -> attempt(next));
    }

    private void fetch(byte[] request, Receiver receiver) {
        fetcher.fetch(
                Member.node(donor),
                donor,
                request,
                answer -> answer.ifPresentOrElse(data -> attempt(() -> receiver.take(data)), this::rest));
    }

    private void attempt(DiskStep step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "partition {} could not copy the snapshot of node {} and will retry: {}",
                    incoming.own().partition(),
                    Member.node(donor),
                    e.toString());
            rest();
        }
    }

    private interface Receiver {
        void take(byte[] data) throws IOException;
    }
}
