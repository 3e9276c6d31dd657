package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.RecordFollower;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The committed dead letters of each group in each lane, by offset and by age. */
public final class DeadLetters implements RecordFollower<DeadLetter> {
    /** A letter and its nodes in two trees. */
    private static final int ENTRY_BYTES = 112;

    private static final int LANE_BYTES = 320;
    private static final Comparator<Letter> BY_OFFSET = Comparator.comparingLong(Letter::offset);
    private static final Comparator<Letter> BY_AGE =
            Comparator.comparingLong(Letter::number).thenComparing(BY_OFFSET);

    private final Topics topics;
    private final Map<Progress.Id, LaneLetters> lanes = new LinkedHashMap<>();
    private long count;

    private record Letter(long number, long offset) {
        Letter(DeadLetter row) {
            this(Integer.toUnsignedLong((int) row.number()), row.id().offset());
        }
    }

    private record LaneLetters(NavigableSet<Letter> byOffset, NavigableSet<Letter> byAge) {}

    /** The next letter of a lane in a merge, which may take {@code quota} letters of that lane. */
    private record Head(Progress.Id lane, Letter letter, int quota) {}

    DeadLetters(Topics topics) {
        this.topics = topics;
    }

    public int count(Progress.Id id) {
        return lanes.containsKey(id) ? lanes.get(id).byOffset.size() : 0;
    }

    /** The groups and lanes in which a topic has dead letters. */
    public Stream<Progress.Id> lanes(Topic topic) {
        return lanes.keySet().stream().filter(id -> id.topic() == topic.number());
    }

    /** The topics that have dead letters. */
    public Stream<Topic> topics() {
        return lanes.keySet().stream()
                .filter(lane -> lanes.get(lane).byOffset.last().offset >= topics.deliveries.obsoleteBefore(lane))
                .map(Progress.Id::topic)
                .distinct()
                .flatMap(number -> topics.numbered(number).stream());
    }

    /** The oldest letters of a topic that are numbered above {@code after}. */
    public List<DeadLetter> page(Topic topic, long after, int limit) {
        return oldest(lanes(topic), after, lane -> limit, limit).stream()
                .map(id -> topics.deliveries.dead(id).orElseThrow())
                .toList();
    }

    /** The same of some {@link #lanes}, each of which gives no more than its {@code quota}. */
    public List<Delivery.Id> oldest(
            Stream<Progress.Id> among, long after, ToIntFunction<Progress.Id> quota, int limit) {
        PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::letter, BY_AGE));
        Letter last = new Letter(after, Long.MAX_VALUE);
        among.forEach(lane -> head(lane, last, quota.applyAsInt(lane)).ifPresent(heads::add));
        List<Delivery.Id> ids = new ArrayList<>();
        while (ids.size() < limit && !heads.isEmpty()) {
            Head first = heads.remove();
            ids.add(first.lane.at(first.letter.offset));
            head(first.lane, first.letter, first.quota - 1).ifPresent(heads::add);
        }
        return ids;
    }

    private Optional<Head> head(Progress.Id lane, Letter after, int quota) {
        LaneLetters letters = lanes.get(lane);
        long start = topics.deliveries.obsoleteBefore(lane);
        if (quota == 0 || letters.byOffset.last().offset < start) {
            return Optional.empty();
        }
        return letters.byAge.tailSet(after, false).stream()
                .filter(letter -> letter.offset >= start)
                .findFirst()
                .map(letter -> new Head(lane, letter, quota));
    }

    /** Some letters that are older than today's retention. A log does not see the messages in Kafka expire. */
    public List<Delivery.Id> expired(Deadlines deadlines, int limit) {
        return lanes.keySet().stream()
                .flatMap(lane -> expiredIn(lane, deadlines))
                .limit(limit)
                .toList();
    }

    private Stream<Delivery.Id> expiredIn(Progress.Id lane, Deadlines deadlines) {
        long retentionNanos = topics.deliveries.retentionNanos(lane.lane());
        return lanes.get(lane).byAge.stream()
                .map(letter -> topics.deliveries.letterRows.get(lane.at(letter.offset)))
                .takeWhile(row -> deadlines.isDue(Math.max(row.endsAtNanos(), row.diedAtNanos() + retentionNanos)))
                .map(DeadLetter::id);
    }

    /** Some letters whose message or group is gone. */
    public List<Delivery.Id> obsolete(Predicate<Progress.Id> isWanted, int limit) {
        return lanes.keySet().stream()
                .filter(isWanted)
                .flatMap(this::obsoleteIn)
                .limit(topics.deliveries.isRevised() ? limit : 0)
                .toList();
    }

    private Stream<Delivery.Id> obsoleteIn(Progress.Id lane) {
        return lanes.get(lane).byOffset.headSet(new Letter(0, topics.deliveries.obsoleteBefore(lane))).stream()
                .map(letter -> lane.at(letter.offset));
    }

    @Override
    public void leaves(int row, DeadLetter stored) {
        if (stored.isDead()) {
            Letter letter = new Letter(stored);
            LaneLetters letters = lanes.get(stored.id().progress());
            letters.byOffset.remove(letter);
            letters.byAge.remove(letter);
            if (letters.byOffset.isEmpty()) {
                lanes.remove(stored.id().progress());
            }
            count--;
        }
    }

    @Override
    public void enters(int row, DeadLetter stored) {
        if (stored.isDead()) {
            Letter letter = new Letter(stored);
            LaneLetters letters = lanes.computeIfAbsent(
                    stored.id().progress(), none -> new LaneLetters(new TreeSet<>(BY_OFFSET), new TreeSet<>(BY_AGE)));
            letters.byOffset.add(letter);
            letters.byAge.add(letter);
            count++;
        }
    }

    @Override
    public long memoryBytes() {
        return count * ENTRY_BYTES + (long) lanes.size() * LANE_BYTES;
    }
}
