package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Backlog;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.topics.MessageDecoder;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads the keys of the offsets {@code [from, end)} of a lane, since rules cannot read the log.
 *
 * @param due the backlog for which it reads them again
 */
record KeyScan(GroupLane lane, Purpose purpose, long from, long end, Optional<Backlog> due) {
    private static final int MESSAGES_MAX = 1_000;
    private static final int LANES_MAX = 64;
    private static final int BYTES_WANTED = 1 << 20;

    /** The messages that a scan looks for, in order of precedence. */
    enum Purpose {
        /** Those that the group has opened before it shared by key. */
        UNREAD,
        /** Those in the backlogs of format 4, to count them. */
        UNCOUNTED,
        BACKLOG,
        NEW
    }

    /** All messages before {@code to}. */
    record Keys(KeyScan scan, long to, List<Keyed> messages) {}

    /** The scans that some lanes need, the oldest messages first. */
    static List<KeyScan> needed(Topics rows, List<GroupLane> lanes, Worker worker) {
        return lanes.stream()
                .flatMap(lane -> of(rows, lane, worker.share()).stream())
                .filter(scan -> !scan.isFenced(worker))
                .filter(scan -> !rows.readers.spans.existIn(scan.lane.id()))
                .sorted(Comparator.comparingLong(scan -> rows.indexes.sequenceNear(scan.lane.partition(), scan.from)))
                .limit(LANES_MAX)
                .toList();
    }

    /** Reads on the log's worker, and passes on the resulting command. */
    static Finding<Topics> run(
            Topics rows, Worker worker, List<KeyScan> scans, Unpacker unpacker, Consumer<OpenByKey> found) {
        Map<KeyScan, LaneIndex> indexes = new LinkedHashMap<>();
        scans.forEach(scan -> indexes.put(scan, rows.indexes.from(scan.lane.partition(), scan.from, MESSAGES_MAX)));
        return MessageDecoder.trace(unpacker, BYTES_WANTED, reader -> {
            reader.omitLarge();
            List<Keys> all = readAll(reader, indexes);
            return later -> Lookup.done(found, command(later, worker, all));
        });
    }

    private static Optional<KeyScan> of(Topics rows, GroupLane lane, Sharing share) {
        long start = lane.partition().start();
        long next = lane.progress().next();
        Optional<KeyScan> counting = lane.open()
                .uncounted()
                .findFirst()
                .map(first -> Math.max(start, next - first.uncounted()))
                .map(from -> new KeyScan(lane, Purpose.UNCOUNTED, from, next, Optional.empty()));
        Optional<KeyScan> backlog = counting.or(() -> lane.open()
                .dueBacklog(share)
                .map(due -> new KeyScan(lane, Purpose.BACKLOG, Math.max(start, due.from()), next, Optional.of(due))));
        if (share != Sharing.KEYS) {
            // A partition that waits for its member would open its whole backlog.
            return backlog.filter(scan -> scan.from < scan.end
                    && (share == Sharing.MESSAGES || !lane.open().hasOut(start)));
        }
        return lane.open()
                .unread(start)
                .mapToObj(first -> new KeyScan(lane, Purpose.UNREAD, first, next, Optional.empty()))
                .findFirst()
                .or(() -> backlog)
                .or(() -> Optional.of(
                        new KeyScan(lane, Purpose.NEW, next, rows.stableEnd(lane.partition()), Optional.empty())))
                .filter(scan -> scan.from < scan.end);
    }

    /** New messages that no member may take yet stay in the log, where they take no memory. */
    private boolean isFenced(Worker worker) {
        return purpose == Purpose.NEW
                && lane.epoch(from) > worker.fence(lane.topic()).epoch();
    }

    private static List<Keys> readAll(MessageDecoder reader, Map<KeyScan, LaneIndex> scans) {
        List<Keys> all = new ArrayList<>();
        int room = MESSAGES_MAX;
        for (var one : scans.entrySet()) {
            if (room > 0 && !reader.isFull()) {
                Keys keys = one.getKey().read(reader, one.getValue(), room);
                all.add(keys);
                room -= keys.messages.size();
            }
        }
        return all;
    }

    private Keys read(MessageDecoder reader, LaneIndex index, int room) {
        List<Keyed> messages = new ArrayList<>();
        long reached = reader.read(
                index,
                lane.topic(),
                from,
                (offset, message) -> offset < end && messages.add(Keyed.of(offset, message)) && messages.size() < room);
        return new Keys(this, Math.min(end, reached), messages);
    }

    private static OpenByKey command(Topics rows, Worker worker, List<Keys> all) {
        return new OpenByKey(
                worker.group(),
                worker.isCoordinator(),
                all.stream()
                        .map(keys -> new KeyAdmission(rows.deliveries, keys, worker.share())
                                .result(MESSAGES_MAX / all.size()))
                        .toList());
    }
}
