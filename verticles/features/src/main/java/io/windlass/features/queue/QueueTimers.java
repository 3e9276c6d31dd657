package io.windlass.features.queue;

import io.windlass.features.queue.groups.Bury;
import io.windlass.features.queue.groups.EndJoining;
import io.windlass.features.queue.groups.ForgetLetters;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.RemoveGroup;
import io.windlass.features.queue.outbox.OutboxTimers;
import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.DeadLetter;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.IndexNode;
import io.windlass.features.queue.state.LaneIndex;
import io.windlass.features.queue.state.Producer;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.topics.Deliver;
import io.windlass.features.queue.topics.ForgetProducers;
import io.windlass.features.queue.topics.ForgetSentIds;
import io.windlass.features.queue.topics.RemoveOrphans;
import io.windlass.features.queue.topics.StoreIndex;
import io.windlass.features.queue.topics.TopicPlans;
import io.windlass.features.queue.topics.Trim;
import io.windlass.features.queue.topics.TrimStored;
import io.windlass.features.queue.topics.TurnIds;
import io.windlass.features.queue.transactions.TransactionTimers;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the timer-driven commands that are due. */
final class QueueTimers {
    private static final int MAX = 1_000;

    /** Enough nodes of the index for 200,000 batches a second. */
    private static final int NODES_MAX = 250;

    /** A command with more rows would not fit into a frame of the log. */
    private static final int PROGRESS_MAX = 50_000;

    private final Topics committed;
    private final Deadlines deadlines;
    private final List<Command<Topics>> due = new ArrayList<>();

    private QueueTimers(Topics committed, Deadlines deadlines) {
        this.committed = committed;
        this.deadlines = deadlines;
    }

    static List<Command<Topics>> of(Topics committed, Deadlines deadlines) {
        QueueTimers commands = new QueueTimers(committed, deadlines);
        commands.messages();
        commands.indexes();
        commands.groups();
        commands.deadLetters();
        commands.due.addAll(TransactionTimers.due(committed, deadlines));
        commands.due.addAll(OutboxTimers.due(committed, deadlines));
        committed.orphans.next(deadlines).map(RemoveOrphans::new).ifPresent(commands.due::add);
        return commands.due;
    }

    /** The commands for other logs. */
    static List<Errand<Topics>> errands(Topics committed) {
        return Stream.of(
                        TopicPlans.errands(committed),
                        TransactionTimers.errands(committed),
                        OutboxTimers.errands(committed))
                .flatMap(List::stream)
                .toList();
    }

    /** The trims that need the stored part of an index. */
    static List<LoggedEvents.Maker<Topics>> fromLog(Topics committed, Deadlines deadlines) {
        List<LoggedEvents.Maker<Topics>> trims = new ArrayList<>();
        for (TopicPartition lane : committed.lanesByDueTime.due(deadlines, MAX)) {
            if (committed.indexes.isStored(lane)) {
                LaneIndex index = committed.indexes.from(lane, lane.start(), 1);
                trims.add(log -> TrimStored.of(index, log, deadlines.nowNanos()));
            }
        }
        return trims;
    }

    /** A command stores one node. During an upgrade each is refused, so the first comes alone. */
    private void indexes() {
        int most = committed.indexes.hasStored() ? NODES_MAX : 1;
        committed.indexes.crowded(NODES_MAX).stream()
                .filter(committed.indexes::isStorable)
                .flatMap(lane ->
                        Stream.generate(() -> new StoreIndex(lane.id())).limit(lane.fullPages() / IndexNode.PAGES + 1))
                .limit(most)
                .forEach(due::add);
    }

    private void messages() {
        committed.lanesByDueTime.due(deadlines, MAX).stream()
                .filter(lane -> !committed.indexes.isStored(lane))
                .map(lane -> new Trim(lane.id()))
                .forEach(due::add);
        committed.delayedByTime.due(deadlines, MAX).stream()
                .map(message -> new Deliver(message.id()))
                .forEach(due::add);
        committed.messageIds.due(deadlines, MAX).stream().map(TurnIds::new).forEach(due::add);
        List<SentId.Id> ids = committed.sentIdsByEnd.due(deadlines, MAX).stream()
                .map(SentId::id)
                .toList();
        if (!ids.isEmpty()) {
            due.add(new ForgetSentIds(ids));
        }
        List<Producer.Id> producers =
                committed.producersByUse.due(deadlines.delayedBy(ForgetProducers.IDLE_NANOS), MAX).stream()
                        .map(Producer::id)
                        .toList();
        if (!producers.isEmpty()) {
            due.add(new ForgetProducers(producers));
        }
    }

    private void deadLetters() {
        committed.readers.progressByDeath.due(deadlines, MAX).stream()
                .map(progress -> new Bury(progress.id()))
                .forEach(due::add);
        List<DeadLetter.Id> over = committed.deadLetters.byEnd.due(deadlines, MAX).stream()
                .map(DeadLetter::id)
                .toList();
        if (!over.isEmpty()) {
            due.add(new ForgetLetters(over));
        }
    }

    private static Command<Topics> over(ConsumerGroups readers, Group group) {
        if (group.state().phase() != Group.Phase.EMPTY) {
            return new EndJoining(group.id());
        }
        List<Progress.Id> progress = readers.progressOf(group).stream()
                .limit(PROGRESS_MAX)
                .map(Progress::id)
                .toList();
        return new RemoveGroup(group.id(), progress, true);
    }

    private void groups() {
        ConsumerGroups readers = committed.readers;
        readers.byDeadline.due(deadlines, MAX).stream()
                .map(group -> over(readers, group))
                .forEach(due::add);
        Map<Integer, List<String>> silent = new LinkedHashMap<>();
        readers.membersByEnd
                .due(deadlines, MAX)
                .forEach(member -> silent.computeIfAbsent(member.id().group(), none -> new ArrayList<>())
                        .add(member.id().member()));
        silent.forEach((group, members) -> readers.byNumber.between(group, group, 1).stream()
                .map(found -> new Leave(found.id(), members, true))
                .forEach(due::add));
    }
}
