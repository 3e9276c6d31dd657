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
import io.windlass.kernel.query.BorrowedEvent;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** The batches and index nodes in the log, for one read on the log's worker. */
public final class QueueLog implements IndexNode.Reader {
    /** For a walk that stays within the pages in memory. */
    public static final IndexNode.Reader NO_NODES = node -> {
        throw new Invariant("the log is read on the partition's loop");
    };

    /** A smaller batch is copied, since each piece of an answer has its own cost. */
    private static final int SHARED_BYTES_MIN = 1 << 10;

    private static final MappingLease NO_SLICES = new MappingLease(0);

    private final LoggedEvents<Topics> log;

    /** The event that was read last, which often has the next batch too. */
    private Optional<BorrowedEvent> last = Optional.empty();

    private long lastSequence;

    /**
     * A batch as consumers get it.
     *
     * @param start its header or all of it, on the heap
     * @param rest the bytes after those, which may be mapped: only a socket may read them
     */
    public record Served(Batch start, List<ByteBuffer> rest) {}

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
        this.log = log;
    }

    /** The batch at {@code place}, whose bytes last as long as {@code lease}. */
    public Served served(BatchLocation place, MappingLease lease) {
        Served stored = read(place, logged -> {
            int size = logged.batch().size();
            return size >= SHARED_BYTES_MIN && tryHold(lease)
                    ? new Served(logged.header(), List.of(logged.batch().bytes().slice(Batch.HEAD, size - Batch.HEAD)))
                    : new Served(logged.copy(), List.of());
        });
        return stored.rest.isEmpty() && stored.start.isStub() ? withFragments(stored.start, lease) : stored;
    }

    private Served withFragments(Batch stub, MappingLease lease) {
        if (stub.hasAppendTime()) {
            // The checksum of the producer does not cover that time.
            return new Served(joined(stub), List.of());
        }
        List<ByteBuffer> fragments = new ArrayList<>();
        readBackwards(stub, lease, bytes -> fragments.add(0, bytes));
        return new Served(new Batch(stub.bytes().slice(0, Batch.HEAD)), fragments);
    }

    private Batch joined(Batch stub) {
        ByteBuffer all = ByteBuffer.allocate(stub.wholeSize()).put(0, stub.bytes(), 0, Batch.HEAD);
        readBackwards(stub, NO_SLICES, bytes -> {
            int at = all.limit() - bytes.capacity();
            all.put(at, bytes, 0, bytes.capacity()).limit(at);
        });
        return Batch.sealed(all.clear());
    }

    private void readBackwards(Batch stub, MappingLease lease, Consumer<ByteBuffer> reader) {
        record Link(ByteBuffer bytes, long previous) {}
        for (long sequence = Fragment.last(stub); sequence != 0; ) {
            Link link = read(sequence, BorrowedEvent.Check.NONE, event -> {
                var appended = (AppendFragment.FragmentAppended) event;
                ByteBuffer bytes = appended.cause().fragment().bytes();
                return new Link(tryHold(lease) ? bytes : Bytes.of(bytes).buffer(), appended.previous());
            });
            reader.accept(link.bytes);
            sequence = link.previous;
        }
    }

    private boolean tryHold(MappingLease lease) {
        return last.orElseThrow().tryHold(lease);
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
        return read(
                place,
                logged -> logged.batch().bytes().isDirect() ? new LoggedBatch(logged.offset(), logged.copy()) : logged);
    }

    @Override
    public IndexNode.Content read(IndexNode node) {
        return read(
                node.sequence(),
                BorrowedEvent.Check.NONE,
                event -> event instanceof IndexStored stored
                        ? stored.made().content()
                        : IndexNode.Content.of(((BatchEvent) event).places(node.sequence())));
    }

    /** The index has the offset of a batch that was sent, and its own checksum covers the rest. */
    private <T> T read(BatchLocation place, Function<LoggedBatch, T> reader) {
        return read(
                place.sequence(),
                (event, crc32c) ->
                        event instanceof Sent && isIntact(batchIn(event, place).batch(), place, crc32c),
                event -> reader.apply(batchIn(event, place)));
    }

    /** Reads from an event that an index names. The result must have no mapped buffer that is not held. */
    private <T> T read(long sequence, BorrowedEvent.Check check, Function<Event<?>, T> reader) {
        if (sequence != lastSequence) {
            lastSequence = sequence;
            last = log.borrow(sequence);
        }
        return last.flatMap(borrowed -> borrowed.read(check, reader)).orElseGet(() -> {
            Event<Topics> event = event(sequence);
            last = Optional.of(new BorrowedEvent.InHeap(event, false));
            return reader.apply(event);
        });
    }

    private static boolean isIntact(Batch batch, BatchLocation place, ToIntFunction<ByteBuffer> crc32c) {
        return batch.size() == place.bytes() && batch.isIntact(crc32c);
    }

    private static LoggedBatch batchIn(Event<?> event, BatchLocation place) {
        return event instanceof Sent sent
                ? new LoggedBatch(
                        place.offset(), sent.cause().parts().get(place.part()).batch())
                : ((BatchEvent) event).batch(place);
    }

    /** The time at which compaction has cleaned the batch at {@code place}, or 0. */
    public long cleanedAtNanos(BatchLocation place) {
        return read(
                place.sequence(),
                (event, crc32c) -> event instanceof Sent,
                event -> event instanceof BatchEvent own ? own.cleanedAtNanos(place) : 0L);
    }

    /** Reads the whole frame. After a restart the rows can be older than the trim that let an event go. */
    private Event<Topics> event(long sequence) {
        List<Event<Topics>> found = new ArrayList<>();
        log.readOn(sequence, 1, type -> false, one -> found.add(one.event()));
        return found.stream()
                .findFirst()
                .orElseThrow(() -> new RefusedException(new Unavailable(
                        Unavailable.Reason.REPLICA_BEHIND,
                        "these messages have expired, and the node is" + " catching up: try again")));
    }
}
