package io.windlass.features.queue.topics;

import io.windlass.base.check.Invariant;
import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.batch.Fragment;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The batches and index nodes in the log, for one read on the log's worker. */
public final class QueueLog implements IndexNode.Reader {
    /** For a walk that stays within the pages in memory. */
    public static final IndexNode.Reader NO_NODES = node -> {
        throw new Invariant("the log is read on the partition's loop");
    };

    /** A smaller batch is copied, since each piece of an answer has its own cost. */
    private static final int SHARED_BYTES_MIN = 1 << 10;

    private final LoggedEvents<Topics> log;
    private final Optional<MappingLease> lease;

    /** The event that was read last, which often has the next batch too. */
    private Optional<Event<Topics>> last = Optional.empty();

    private long lastSequence;
    private LoggedEvents.Lender lender = part -> Optional.empty();

    /** Ends a read with a refusal. */
    static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Answer answer;

        RefusedException(Answer answer) {
            super(answer.toString(), null, false, false);
            this.answer = answer;
        }
    }

    public QueueLog(LoggedEvents<Topics> log) {
        this(log, Optional.empty());
    }

    private QueueLog(LoggedEvents<Topics> log, Optional<MappingLease> lease) {
        this.log = log;
        this.lease = lease;
    }

    /** A reader whose batches are valid only until its next read, see {@link LoggedEvents#borrow}. */
    public QueueLog borrowing(MappingLease under) {
        return new QueueLog(log, Optional.of(under));
    }

    /** The bytes of the batch that {@link #stored} gave last, as consumers get them. They last as long as the lease. */
    public List<ByteBuffer> pieces(LoggedBatch stored) {
        Batch batch = stored.batch();
        if (!batch.isStub()) {
            return batch.size() < SHARED_BYTES_MIN ? List.of(stored.copy().bytes()) : stored.pieces(lender::share);
        }
        Batch stub = stored.copy();
        if (stub.hasAppendTime()) {
            // The checksum of the producer does not cover that time.
            return List.of(joined(stub).bytes());
        }
        List<ByteBuffer> pieces = new ArrayList<>(List.of(stub.bytes().slice(0, Batch.HEAD)));
        readBackwards(
                stub,
                bytes -> pieces.add(
                        1, lender.share(bytes).orElseGet(() -> Bytes.of(bytes).buffer())));
        return pieces;
    }

    private Batch joined(Batch stub) {
        ByteBuffer all = ByteBuffer.allocate(stub.wholeSize()).put(0, stub.bytes(), 0, Batch.HEAD);
        readBackwards(stub, bytes -> {
            int at = all.limit() - bytes.capacity();
            all.put(at, bytes, 0, bytes.capacity()).limit(at);
        });
        return Batch.sealed(all.clear());
    }

    private void readBackwards(Batch stub, Consumer<ByteBuffer> reader) {
        for (long sequence = Fragment.last(stub); sequence != 0; ) {
            var appended = (AppendFragment.FragmentAppended) event(sequence);
            reader.accept(appended.cause().fragment().bytes());
            sequence = appended.previous();
        }
    }

    /**
     * Runs a read on the worker.
     *
     * @param reading returns the rest of the question, which runs on the partition's loop
     */
    public static Finding<Topics> trace(Function<QueueLog, Function<Topics, Finding<Topics>>> reading) {
        return new Finding.Traced<>(log -> {
            try {
                return reading.apply(new QueueLog(log));
            } catch (RefusedException refused) {
                return rows -> new Finding.Found<>(refused.answer);
            }
        });
    }

    /** The batch at {@code place}. */
    public LoggedBatch batch(BatchLocation place) {
        LoggedBatch stored = stored(place);
        return stored.batch().isStub() ? new LoggedBatch(stored.offset(), joined(stored.batch())) : stored;
    }

    /** The batch at {@code place}, or its stub. */
    public LoggedBatch stored(BatchLocation place) {
        Event<Topics> event = event(place.sequence());
        return event instanceof Sent sent
                ? new LoggedBatch(
                        place.offset(), sent.cause().parts().get(place.part()).batch())
                : ((BatchEvent) event).batch(place);
    }

    @Override
    public IndexNode.Content read(IndexNode node) {
        Event<Topics> event = event(node.sequence());
        return event instanceof IndexStored stored
                ? stored.made().content()
                : IndexNode.Content.of(((BatchEvent) event).places(node.sequence()));
    }

    /**
     * The event that an index names. After a restart the rows can be older than the trim that let
     * an event go.
     */
    public Event<Topics> event(long sequence) {
        if (sequence != lastSequence) {
            lastSequence = sequence;
            last = Optional.empty();
            Consumer<LoggedEvents.Logged<Topics>> reader = found -> last = Optional.of(found.event());
            if (lease.isPresent()) {
                lender = log.borrow(sequence, lease.get(), reader);
            } else {
                log.readOn(sequence, 1, type -> false, reader);
            }
        }
        return last.orElseThrow(() -> new RefusedException(new Unavailable(
                Unavailable.Reason.REPLICA_BEHIND,
                "these messages have expired, and the node is" + " catching up: try again")));
    }
}
