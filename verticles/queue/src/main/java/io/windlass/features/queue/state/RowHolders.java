package io.windlass.features.queue.state;

import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicRow;
import io.windlass.kernel.ports.memory.Holder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the topic or consumer group that holds the memory of a committed row. */
public final class RowHolders {
    private static final int CACHED_MAX = 64;

    private final Topics topics;

    /** Groups by number or code, which never name another group. The rows that have their names can be large. */
    private final Map<Object, Holder> groups = new HashMap<>();

    RowHolders(Topics topics) {
        this.topics = topics;
    }

    /** Empty for the rows of a tenant or the log, and for those that a deletion has left for the sweep. */
    public Optional<Holder> of(Object row) {
        return switch (row) {
            case TopicRow owned -> topics.numbered(owned.topicNumber()).flatMap(this::of);
            case Topic topic -> Optional.of(topic.id().holder());
            case Group group -> Optional.of(group.id().holder());
            case GroupMember member -> ofGroup(member.id().group());
            case RosterEntry entry -> ofGroup(entry.group());
            case Progress progress -> ofGroup(progress.id());
            case OpenKeys keys -> ofGroup(keys.id());
            case PolledLane polled -> ofGroup(polled.id());
            case Backlog backlog -> ofGroup(backlog.id().progress());
            case Delivery delivery -> ofGroup(delivery.id().progress());
            case DeadLetter letter -> ofGroup(letter.id().progress());
            default -> Optional.empty();
        };
    }

    private Optional<Holder> ofGroup(int number) {
        return cached(
                number,
                () -> topics.readers.byNumber.between(number, number, 1).stream()
                        .findFirst()
                        .map(Group::id));
    }

    private Optional<Holder> ofGroup(Progress.Id id) {
        return cached(
                id.group(),
                () -> topics.numbered(id.topic())
                        .flatMap(topic -> topics.readers
                                .progress
                                .find(id)
                                .map(found -> new Group.Id(topic.id().tenant(), found.group()))));
    }

    private Optional<Holder> cached(Object key, Supplier<Optional<Group.Id>> search) {
        if (groups.size() >= CACHED_MAX) {
            groups.clear();
        }
        return Optional.ofNullable(groups.computeIfAbsent(
                key, none -> search.get().map(Group.Id::holder).orElse(null)));
    }
}
