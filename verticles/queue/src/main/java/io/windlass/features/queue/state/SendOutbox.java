package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The parcels that this log has to deliver, and the serial numbers of those that it has received. A
 * source numbers its parcels for each log. Each one tells up to which number all are confirmed, so
 * the receiver remembers only the numbers above that.
 */
public final class SendOutbox {
    private static final RecordTable<Integer, Outgoing> OUTGOING =
            RecordTable.of("outbox-targets", Integer.class, Outgoing.class);
    private static final RecordTable<Serial, Parcel> PARCELS =
            RecordTable.of("outbox-parcels", Serial.class, Parcel.class);
    private static final RecordTable<Piece.Id, Piece> PIECES =
            RecordTable.of("outbox-pieces", Piece.Id.class, Piece.class);
    private static final RecordTable<Integer, Incoming> INCOMING =
            RecordTable.of("inbox-sources", Integer.class, Incoming.class);
    private static final RecordTable<Serial, Received> RECEIVED =
            RecordTable.of("inbox-serials", Serial.class, Received.class);

    static final List<RowType<?>> TABLES = List.of(OUTGOING, PARCELS, PIECES, INCOMING, RECEIVED);

    private static final int PIECE_BYTES = 16_000;

    private final Records<Integer, Outgoing> outgoing;
    private final SortedRecords<Outgoing> byBacklog;
    private final Records<Serial, Parcel> parcels;
    private final Records<Piece.Id, Piece> pieces;
    private final Records<Integer, Incoming> incoming;
    private final Records<Serial, Received> received;

    /** A serial number; {@code log} is the index of the other side. */
    public record Serial(int log, long number) {}

    /**
     * The parcels for one log.
     *
     * @param confirmed no parcel up to this number is left
     * @param overdue errands deliver the parcels up to this number
     */
    public record Outgoing(int log, long last, long confirmed, long overdue) {}

    /**
     * A parcel without its content.
     *
     * @param topicNumber the incarnation of the topic in the receiving log
     * @param source the index of this log
     * @param home the index of the topic's home
     */
    public record Parcel(Serial serial, Topic.Id topic, int topicNumber, int source, int home, long timeNanos) {}

    record Piece(Id id, @Tenant int tenant, Bytes bytes) {
        record Id(Serial parcel, int index) {}
    }

    /** The parcels from one log; those up to {@code confirmed} have no row. */
    record Incoming(int log, long highest, long confirmed) {}

    record Received(Serial serial) {}

    SendOutbox(TableSource source) {
        this.outgoing = OUTGOING.in(source);
        this.byBacklog = outgoing.sortedBy(row -> row.last - row.confirmed);
        this.parcels = PARCELS.in(source);
        this.pieces = PIECES.in(source);
        this.incoming = INCOMING.in(source);
        this.received = RECEIVED.in(source);
    }

    public Outgoing to(int log) {
        return outgoing.find(log).orElseGet(() -> new Outgoing(log, 0, 0, 0));
    }

    /** The logs for which parcels wait; committed rows only. */
    public List<Outgoing> unconfirmed() {
        return byBacklog.between(1, Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** The parcels for a log whose numbers lie above {@code after}, up to {@code last}. */
    public Stream<Parcel> between(int log, long after, long last) {
        return LongStream.rangeClosed(after + 1, last)
                .mapToObj(number -> parcels.find(new Serial(log, number)))
                .flatMap(Optional::stream);
    }

    public boolean has(Serial serial) {
        return parcels.contains(serial);
    }

    /** Adds a parcel whose number is higher than all earlier ones for its log. */
    public void stage(Parcel parcel, byte[] content) {
        parcels.put(parcel);
        for (int at = 0; at < content.length; at += PIECE_BYTES) {
            int length = Math.min(PIECE_BYTES, content.length - at);
            pieces.put(new Piece(
                    new Piece.Id(parcel.serial, at / PIECE_BYTES),
                    parcel.topic.tenant(),
                    Bytes.of(ByteBuffer.wrap(content, at, length))));
        }
        Outgoing before = to(parcel.serial.log);
        long number = parcel.serial.number;
        long confirmed = before.confirmed == before.last ? number - 1 : before.confirmed;
        outgoing.put(new Outgoing(before.log, number, confirmed, before.overdue));
    }

    public byte[] content(Serial serial) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        pieceIds(serial)
                .forEach(id -> all.writeBytes(
                        Bytes.array(pieces.find(id).orElseThrow().bytes.buffer())));
        return all.toByteArray();
    }

    private List<Piece.Id> pieceIds(Serial serial) {
        return Stream.iterate(0, index -> index + 1)
                .map(index -> new Piece.Id(serial, index))
                .takeWhile(pieces::contains)
                .toList();
    }

    /** Leaves the parcels up to {@code last} to errands. */
    public void markOverdue(Serial last) {
        Outgoing before = to(last.log);
        outgoing.put(new Outgoing(before.log, before.last, before.confirmed, last.number));
    }

    /** Removes a parcel that was delivered, unless it is gone. */
    public void confirm(Serial serial) {
        if (!has(serial)) {
            return;
        }
        pieceIds(serial).forEach(pieces::remove);
        parcels.remove(serial);
        Outgoing before = to(serial.log);
        long confirmed = before.confirmed;
        while (confirmed < before.last && !has(new Serial(serial.log, confirmed + 1))) {
            confirmed++;
        }
        outgoing.put(new Outgoing(before.log, before.last, confirmed, before.overdue));
    }

    private Incoming from(int log) {
        return incoming.find(log).orElseGet(() -> new Incoming(log, 0, 0));
    }

    /** The highest number that this log has received from {@code log}. */
    public long highestFrom(int log) {
        return from(log).highest;
    }

    public boolean hasReceived(Serial serial) {
        return serial.number <= from(serial.log).confirmed || received.contains(serial);
    }

    /** Notes a parcel, and forgets those of its source up to {@code confirmed}. */
    public void receive(Serial serial, long confirmed) {
        Incoming before = from(serial.log);
        LongStream.rangeClosed(before.confirmed + 1, Math.min(confirmed, before.highest))
                .mapToObj(number -> new Serial(serial.log, number))
                .filter(received::contains)
                .forEach(received::remove);
        received.put(new Received(serial));
        incoming.put(new Incoming(
                serial.log, Math.max(before.highest, serial.number), Math.max(before.confirmed, confirmed)));
    }
}
