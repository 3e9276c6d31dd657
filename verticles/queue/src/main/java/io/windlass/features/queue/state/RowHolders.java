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
        if (row instanceof TopicRow owned) {
            return topics.numbered(owned.topicNumber()).flatMap(this::of);
        } else if (row instanceof Topic topic) {
            return Optional.of(topic.id().holder());
        } else if (row instanceof Group group) {
            return Optional.of(group.id().holder());
        } else if (row instanceof GroupMember member) {
            return ofGroup(member.id().group());
        } else if (row instanceof RosterEntry entry) {
            return ofGroup(entry.group());
        } else if (row instanceof Progress progress) {
            return ofGroup(progress.id());
        } else if (row instanceof OpenKeys keys) {
            return ofGroup(keys.id());
        } else if (row instanceof PolledLane polled) {
            return ofGroup(polled.id());
        } else if (row instanceof Backlog backlog) {
            return ofGroup(backlog.id().progress());
        } else if (row instanceof Delivery delivery) {
            return ofGroup(delivery.id().progress());
        } else if (row instanceof DeadLetter letter) {
            return ofGroup(letter.id().progress());
        }
        return Optional.empty();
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
