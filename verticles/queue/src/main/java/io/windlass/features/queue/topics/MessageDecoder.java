package io.windlass.features.queue.topics;

import io.windlass.features.queue.batch.BatchException;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.batch.RecordBatchReader;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.spi.queue.KeyedValue;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.function.Function;

/**
 * Decodes messages for one answer, on the log's worker. It is full when it has decoded about the
 * wanted bytes, has decompressed as much as one batch may hold, or finds no more memory. The first
 * message is read in any case, so that every read makes progress.
 */
public final class MessageDecoder {
    /** The objects of a message or a header, in the measure of the bytes of its content. */
    private static final int OBJECT_BYTES = 48;

    /** The work of finding a batch, in the measure of decompressed bytes. */
    private static final int BATCH_WORK = 4_096;

    private final QueueLog log;
    private final Unpacker unpacker;
    private long bytesLeft;
    private long workLeft = Unpacker.BYTES_MAX;
    private long heldBytes;
    private boolean omitsLarge;
    private int omittedBytes;

    /** The partition that a refusal names, unless the request does. */
    private Document partition = out -> {};

    /** Receives the messages of a batch in their order; compaction leaves gaps in the offsets. */
    @FunctionalInterface
    public interface Visitor {
        /** Takes a message, and returns whether it wants the next one. */
        boolean take(long offset, KeyedValue message);
    }

    private MessageDecoder(QueueLog log, Unpacker unpacker, int bytesWanted) {
        this.log = log;
        this.unpacker = unpacker;
        this.bytesLeft = bytesWanted;
    }

    /** Runs a read on the worker, see {@link QueueLog#trace}. */
    public static Finding<Topics> trace(
            Unpacker unpacker, int bytesWanted, Function<MessageDecoder, Function<Topics, Finding<Topics>>> reading) {
        return QueueLog.trace(log -> {
            MessageDecoder reader = new MessageDecoder(log, unpacker, bytesWanted);
            try {
                return reading.apply(reader);
            } finally {
                unpacker.memory().release(reader.heldBytes);
            }
        });
    }

    /** Lets a message that is too large come with only its time and key, as the only one of this reader. */
    public void omitLarge() {
        omitsLarge = true;
    }

    /** The size of the message whose content was omitted, or 0. */
    public int omittedBytes() {
        return omittedBytes;
    }

    public boolean isFull() {
        return bytesLeft <= 0 || workLeft <= 0;
    }

    /** Reads for a poll, whose refusal names the partition. */
    public long read(LaneIndex index, String topic, long offset, Visitor visitor) {
        partition = out -> {
            out.text("topic", topic);
            out.number("partition", index.lane().id().partition());
        };
        return read(index, offset, visitor);
    }

    /**
     * Reads the messages of a lane from {@code offset} on, until the reader is full, the visitor
     * has enough or the index ends. It passes over markers, aborted messages and those that cannot
     * be decoded, and stops before an open transaction.
     *
     * @return the offset to continue at
     */
    public long read(LaneIndex index, long offset, Visitor visitor) {
        long[] next = {offset};
        boolean[] wantsMore = {true};
        if (!isFull()) {
            index.walk(log, offset, place -> {
                next[0] = read(place, next[0], (at, message) -> {
                    wantsMore[0] = visitor.take(at, message);
                    return wantsMore[0];
                });
                return wantsMore[0] && !isFull();
            });
        }
        return next[0];
    }

    /**
     * Reads the messages of one batch from {@code offset} on. Earlier versions stored compressed
     * batches unchecked; such a batch ends where it is damaged.
     *
     * @return the offset to continue at
     */
    public long read(BatchLocation place, long offset, Visitor visitor) {
        LoggedBatch logged = log.batch(place);
        workLeft -= BATCH_WORK + logged.batch().size();
        if (!place.isVisible()) {
            return logged.end();
        }
        long[] next = {offset};
        Visitor noting = (at, message) -> {
            next[0] = at + 1;
            return visitor.take(at, message);
        };
        try (RecordBatchReader records = new RecordBatchReader(logged.batch(), unpacker.caching())) {
            try {
                return visit(records, logged, offset, noting);
            } finally {
                workLeft -= records.position();
            }
        } catch (BatchException unreadable) {
            if (!unreadable.isTooLarge()) {
                return logged.end();
            }
            // Kafka's clients can read it, so it must not be skipped.
            reserve(Integer.MAX_VALUE, next[0]);
            return next[0];
        }
    }

    private long visit(RecordBatchReader records, LoggedBatch logged, long offset, Visitor visitor)
            throws BatchException {
        long next = offset;
        for (int left = logged.batch().count(); left > 0; left--) {
            if (bytesLeft <= 0) {
                return next;
            }
            int bytes = records.next();
            long at = logged.offset() + records.offsetDelta();
            if (at < offset) {
                records.skip();
                continue;
            }
            if (omitsLarge && heldBytes == 0 && bytes > RecordBatchReader.messageBytesMax(unpacker)) {
                omittedBytes = bytes;
                bytesLeft = 0;
                visitor.take(at, records.withoutContent());
                return at + 1;
            }
            if (!reserve(bytes, at)) {
                return at;
            }
            KeyedValue message = records.message();
            long objects = (long) OBJECT_BYTES * message.headers().size();
            hold(objects);
            bytesLeft -= message.bytes() + objects + 1;
            next = at + 1;
            if (!visitor.take(at, message)) {
                return next;
            }
        }
        return logged.end();
    }

    /** Takes the memory for a message; if there is none, the reader is full. */
    private boolean reserve(int bytes, long offset) {
        int bytesMax = RecordBatchReader.messageBytesMax(unpacker);
        if (heldBytes == 0 && bytes > bytesMax) {
            throw new QueueLog.RefusedException(Answer.rejected(QueueRejection.MESSAGE_TOO_LARGE, out -> {
                partition.write(out);
                out.number("offset", offset);
            }));
        }
        long needed = (long) RecordBatchReader.COPIES * (bytes + OBJECT_BYTES);
        if (heldBytes > 0 && (bytes > bytesMax || unpacker.memory().free() < needed)) {
            bytesLeft = 0;
            return false;
        }
        hold(bytes + OBJECT_BYTES);
        return true;
    }

    private void hold(long bytes) {
        unpacker.memory().acquire(RecordBatchReader.COPIES * bytes);
        heldBytes += RecordBatchReader.COPIES * bytes;
    }
}
