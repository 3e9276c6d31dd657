package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Backlog;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.OpenLane;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.membership.Sharing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides by the committed rows which messages of a {@link KeyScan} become open, and which wait in a backlog. */
final class KeyAdmission {
    /** A busy key is read again after so many messages. */
    private static final int OPEN_PER_KEY = 32;

    private final Deliveries rows;
    private final KeyScan.Keys keys;
    private final Sharing share;
    private final Progress progress;
    private final OpenLane lane;
    private final List<Keyed> opened = new ArrayList<>();
    private final List<Keyed> revived = new ArrayList<>();
    private final List<Backlog> before = new ArrayList<>();
    private final List<Backlog> after = new ArrayList<>();

    KeyAdmission(Deliveries rows, KeyScan.Keys keys, Sharing share) {
        this.rows = rows;
        this.keys = keys;
        this.share = share;
        this.progress = keys.scan().lane().progress();
        this.lane = rows.open.lane(progress.id());
    }

    /** The changes, with up to {@code backlogsMax} other backlogs that profit from the scan for one. */
    OpenByKey.Scanned result(int backlogsMax) {
        KeyScan scan = keys.scan();
        Map<Long, List<Keyed>> byKey =
                keys.messages().stream().collect(Collectors.groupingBy(Keyed::hash, TreeMap::new, Collectors.toList()));
        switch (scan.purpose()) {
            case UNREAD -> identify();
            case UNCOUNTED ->
                lane.uncounted()
                        .takeWhile(one -> progress.next() - one.uncounted() < keys.to())
                        .limit(backlogsMax)
                        .forEach(one -> count(one, byKey.getOrDefault(one.id().key(), List.of())));
            case NEW -> byKey.forEach(this::admit);
            case BACKLOG -> {
                Backlog due = scan.due().orElseThrow();
                Stream<Backlog> others = lane.backlogs(due.from())
                        .takeWhile(one -> one.from() < keys.to())
                        .filter(one -> !one.id().equals(due.id()));
                Stream.concat(Stream.of(due), others.limit(backlogsMax))
                        .forEach(one -> resume(one, byKey.getOrDefault(one.id().key(), List.of())));
            }
        }
        boolean wereOpen = scan.purpose() == KeyScan.Purpose.UNREAD;
        return new OpenByKey.Scanned(
                progress.id().lane(), progress.next(), keys.to(), opened, wereOpen, revived, before, after);
    }

    private void identify() {
        Map<Long, Long> hashes = keys.messages().stream().collect(Collectors.toMap(Keyed::offset, Keyed::hash));
        lane.unread(keys.scan().from())
                .takeWhile(offset -> offset < keys.to())
                .limit(Deliveries.BATCH_MAX)
                .forEach(offset -> opened.add(new Keyed(offset, hashes.getOrDefault(offset, Keyed.NO_KEY))));
    }

    private void count(Backlog backlog, List<Keyed> ofKey) {
        long from = progress.next() - backlog.uncounted();
        long own = ofKey.stream().filter(one -> one.offset() >= from).count();
        long others = keys.to() - from - own;
        before.add(backlog);
        after.add(new Backlog(backlog.id(), backlog.from(), backlog.count() - others, progress.next() - keys.to()));
    }

    private void admit(long key, List<Keyed> messages) {
        Backlog.Id id = new Backlog.Id(progress.id(), key);
        Optional<Backlog> known = rows.open.backlogs.find(id);
        List<Keyed> rest = known.isPresent() ? messages : open(key, messages);
        if (rest.isEmpty()) {
            return;
        }
        known.ifPresent(before::add);
        Backlog grown = known.orElseGet(() -> new Backlog(id, rest.get(0).offset(), 0, 0));
        after.add(new Backlog(id, grown.from(), grown.count() + rest.size(), 0));
        rest.stream()
                .filter(one -> rows.dead(progress.id().at(one.offset())).isPresent())
                .forEach(revived::add);
    }

    private void resume(Backlog backlog, List<Keyed> ofKey) {
        List<Keyed> messages =
                ofKey.stream().filter(one -> one.offset() >= backlog.from()).toList();
        List<Keyed> rest = open(backlog.id().key(), messages);
        long from = rest.isEmpty() ? keys.to() : rest.get(0).offset();
        long unreadOffsets = progress.next() - keys.to();
        long count = rest.size() + Math.min(backlog.count() - messages.size(), unreadOffsets);
        before.add(backlog);
        if (count > 0) {
            after.add(new Backlog(backlog.id(), from, count, 0));
        }
    }

    /** Opens as many messages as their key has room for, and returns the others. */
    private List<Keyed> open(long key, List<Keyed> messages) {
        int count = key == Keyed.NO_KEY || share != Sharing.KEYS
                ? messages.size()
                : (int) Math.min(messages.size(), OPEN_PER_KEY - lane.countOfKey(key, OPEN_PER_KEY));
        opened.addAll(messages.subList(0, count));
        return messages.subList(count, messages.size());
    }
}
