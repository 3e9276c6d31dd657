package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The message ids of the topics that have an {@link IdWindow}, which only format 3 gives them. */
public final class MessageIds {
    public final EvictedBatches evicted;

    private final Topics topics;
    private final Rows<UsedId> used;
    private final Records<Integer, IdWindow> windows;
    private final SortedRecords<SentId> delivered;
    private final SortedRecords<IdWindow> byDueTime;

    MessageIds(TableSource source, Topics topics) {
        this.topics = topics;
        this.used = source.rows(UsedId.ROWS);
        this.evicted = new EvictedBatches(used, topics);
        this.windows = IdWindow.ROWS.in(source);
        this.delivered = topics.sentIds.sortedBy(SentId::topicNumber, row -> row.offset() != SentId.DELAYED);
        this.byDueTime = windows.sortedBy(IdWindow::dueAtNanos);
    }

    public Optional<IdWindow> window(Topic topic) {
        return windows.find(topic.number());
    }

    /** Declares ids for {@link #find}, so that those in files are fetched together. */
    public void need(Topic topic, List<Id128> ids) {
        IdWindow window = window(topic).orElseGet(() -> IdWindow.of(topic, 0, 0, 0));
        for (Id128 id : ids) {
            for (int age = 0; age < IdWindow.LIVE && age < window.generation(); age++) {
                used.need(UsedId.key(window.scope(age), id));
            }
        }
    }

    /** The use of an id within the retention time. */
    public Optional<UsedId> find(Topic topic, IdWindow window, Id128 id, long nowNanos) {
        Optional<UsedId> found = Optional.empty();
        for (int age = 0; age < IdWindow.LIVE && age < window.generation() && found.isEmpty(); age++) {
            found = used.lookUp(UsedId.key(window.scope(age), id));
        }
        return found.filter(one -> one.sentAtNanos() + topic.terms().retention().nanos() > nowNanos);
    }

    /** Whether the topic needs a new generation before it takes an id. */
    public boolean needsTurn(Topic topic, long nowNanos) {
        return window(topic)
                .filter(one -> one.turnedAtNanos() + topic.terms().retention().nanos() > nowNanos)
                .isEmpty();
    }

    /** The committed topics whose older generation has expired. */
    public List<Topic.Id> due(Deadlines deadlines, int limit) {
        return byDueTime.due(deadlines, limit).stream()
                .flatMap(one -> topics.numbered(one.topic()).stream())
                .map(Topic::id)
                .toList();
    }

    /** Begins a generation. */
    public void turn(Topic topic, long nowNanos) {
        IdWindow before = window(topic).orElseGet(() -> IdWindow.of(topic, 0, 0, 0));
        windows.put(IdWindow.of(topic, before.generation() + 1, nowNanos, Math.max(0, before.turnsLeft() - 1)));
    }

    /** Adds an id; false if the topic has no window. */
    public boolean add(Topic topic, Id128 id, int partition, long offset, int content, Moment moment) {
        Optional<IdWindow> found = window(topic);
        found.ifPresent(window -> store(
                topic,
                window,
                new UsedId(window.scope(0), id, moment.sequence(), moment.timeNanos(), partition, offset, content)));
        return found.isPresent();
    }

    private void store(Topic topic, IdWindow window, UsedId row) {
        used.add(row);
        if (window.turnsLeft() < IdWindow.LIVE) {
            windows.put(IdWindow.of(topic, window.generation(), window.turnedAtNanos(), IdWindow.LIVE));
        }
    }

    /** Some committed ids that are in memory although their messages have offsets. */
    public List<SentId> delivered(int limit) {
        return delivered.between(0, Integer.MAX_VALUE, limit);
    }

    /** Whether an earlier use has the place of {@code row}, which takes a change of the retention. */
    public boolean isArchived(Topic topic, SentId row) {
        return window(topic)
                .flatMap(window -> used.lookUp(UsedId.key(
                        window.scope(age(topic, window, row)), row.id().message())))
                .isPresent();
    }

    /** Moves an id to the generation in which it was sent, so that it expires at the same time. */
    public void archive(Topic topic, SentId row, Moment moment) {
        long sentAt = Math.min(sentAtNanos(topic, row), moment.timeNanos());
        if (window(topic).isEmpty()) {
            turn(topic, sentAt);
        }
        IdWindow window = window(topic).orElseThrow();
        int age = age(topic, window, row);
        // No id may expire in the generation that still takes ids.
        long since = age == 0 ? Math.max(sentAt, window.turnedAtNanos()) : sentAt;
        store(
                topic,
                window,
                new UsedId(
                        window.scope(age),
                        row.id().message(),
                        moment.sequence(),
                        since,
                        row.partition(),
                        row.offset(),
                        row.content()));
        topics.sentIds.remove(row.id());
    }

    private static int age(Topic topic, IdWindow window, SentId row) {
        return window.generation() > 1 && sentAtNanos(topic, row) < window.turnedAtNanos() ? 1 : 0;
    }

    private static long sentAtNanos(Topic topic, SentId row) {
        return row.endsAtNanos() - topic.terms().retention().nanos();
    }

    /** Follows a change of the topic's retention. */
    void changed(Topic topic) {
        window(topic)
                .ifPresent(
                        one -> windows.put(IdWindow.of(topic, one.generation(), one.turnedAtNanos(), one.turnsLeft())));
    }

    void removed(Topic topic) {
        windows.removeIfPresent(topic.number());
    }

    /** The generations in a cut that are still looked up, under the name of their table. */
    static Map<String, Set<Long>> live(Cut cut) {
        Set<Long> scopes = new HashSet<>(EvictedBatches.live(cut));
        IdWindow.ROWS.forEach(
                cut, window -> IntStream.range(0, IdWindow.LIVE).forEach(age -> scopes.add(window.scope(age))));
        return Map.of(UsedId.ROWS.name(), scopes);
    }
}
