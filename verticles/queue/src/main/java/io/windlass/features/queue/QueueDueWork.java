package io.windlass.features.queue;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.queue.groups.EndJoining;
import io.windlass.features.queue.groups.GroupPlans;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.ReviseQueue;
import io.windlass.features.queue.legacy.Bury;
import io.windlass.features.queue.outbox.OutboxTimers;
import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.index.IndexNode;
import io.windlass.features.queue.state.index.LaneIndex;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Roster;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.Deliver;
import io.windlass.features.queue.topics.ForgetFragments;
import io.windlass.features.queue.topics.StoreIndex;
import io.windlass.features.queue.topics.TopicPlans;
import io.windlass.features.queue.topics.Trim;
import io.windlass.features.queue.topics.TrimStored;
import io.windlass.features.queue.topics.TurnIds;
import io.windlass.features.queue.transactions.EvictProducers;
import io.windlass.features.queue.transactions.TransactionCauses;
import io.windlass.features.queue.transactions.TransactionTimers;
import io.windlass.features.queue.workers.BeginFormat6;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Causes;
import io.windlass.kernel.feature.CommittedViewFeature;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.ErrandFeature;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.LogReadingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** The part of the queue's feature that its leader runs by itself. */
interface QueueDueWork
        extends GenesisFeature<Topics>,
                CommittedViewFeature<Topics>,
                ScheduledFeature<Topics>,
                EvictingFeature<Topics>,
                LogReadingFeature<Topics>,
                ErrandFeature<Topics> {
    /** The rows of one kind in one turn. */
    int DUE_MAX = 1_000;

    /** Enough nodes of the index for 200,000 batches a second. */
    int NODES_MAX = 250;

    /** The idle groups that expire at a time. */
    int EXPIRIES_MAX = 100;

    /** How many of {@code logs} logs the queue began with. */
    int founded(int logs);

    @Override
    default Causes<Topics> causes(List<Causes.Log<Topics>> group) {
        return new QueueCauses(group, new TransactionCauses(group, founded(group.size())));
    }

    @Override
    default Topics decidedState(TableSource source, Topics committed) {
        Topics decided = state(source);
        decided.readers.useSessionsOf(committed.readers);
        decided.deliveries.open.useIndexOf(committed.deliveries.open);
        return decided;
    }

    @Override
    default void lead(Topics committed, long nowNanos) {
        committed.readers.sessions().lead(nowNanos);
    }

    @Override
    default List<Command<Topics>> due(Topics committed, Deadlines deadlines) {
        List<Command<Topics>> due = new ArrayList<>(genesis(committed));
        messages(committed, deadlines, due);
        indexes(committed, due);
        groups(committed.readers, deadlines, due);
        due.addAll(EndedRows.due(committed, deadlines));
        due.addAll(TransactionTimers.due(committed, deadlines));
        due.addAll(OutboxTimers.due(committed, deadlines));
        return due;
    }

    @Override
    default List<Errand<Topics>> errands(Topics committed) {
        return Stream.of(
                        TopicPlans.errands(committed),
                        TransactionTimers.errands(committed),
                        OutboxTimers.errands(committed))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    default List<Plan<Topics>> plans(Topics committed, Deadlines deadlines) {
        return committed.readers.byDeadline.due(deadlines.byAge(), EXPIRIES_MAX, QueueDueWork::isEmpty).stream()
                .<Plan<Topics>>map(group -> logs -> GroupPlans.expire(
                        group.id(), new Logs(group.id().tenant(), logs, Spreading.of(false, founded(logs)))))
                .toList();
    }

    @Override
    default List<Command<Topics>> evictions(Topics committed, Deadlines deadlines, IntPredicate isShort) {
        List<Command<Topics>> due = new ArrayList<>(EvictProducers.due(committed, deadlines, isShort));
        // A page that leaves early loses nothing, so those of all tenants do.
        committed.indexes.crowded(1, DUE_MAX).forEach(partition -> due.add(new StoreIndex(partition.id())));
        return due;
    }

    /** The trims that need the stored part of an index. */
    @Override
    default List<LoggedEvents.Maker<Topics>> dueFromLog(Topics committed, Deadlines deadlines) {
        List<LoggedEvents.Maker<Topics>> trims = new ArrayList<>();
        Deadlines aged = deadlines.byAge();
        for (TopicPartition partition : committed.lanesByDueTime.due(aged, DUE_MAX)) {
            if (committed.indexes.isStored(partition)) {
                LaneIndex index = committed.indexes.from(partition, partition.start(), 1);
                trims.add(log -> TrimStored.of(index, log, aged.nowNanos()));
            }
        }
        return trims;
    }

    private static void messages(Topics rows, Deadlines deadlines, List<Command<Topics>> due) {
        Deadlines aged = deadlines.byAge();
        boolean isBehind = aged.nowNanos() < deadlines.nowNanos();
        for (TopicPartition partition : rows.lanesByDueTime.due(aged, DUE_MAX)) {
            if (!rows.indexes.isStored(partition)) {
                due.add(isBehind ? Trim.asOf(rows, partition, aged.nowNanos()) : new Trim(partition.id()));
            }
        }
        rows.schedule.due(deadlines.byClock(), DUE_MAX).forEach(id -> due.add(new Deliver(id)));
        rows.messageIds.due(deadlines, DUE_MAX).forEach(topic -> due.add(new TurnIds(topic)));
        rows.largeBatches.sample(Hashes.mix(deadlines.nowNanos()), DUE_MAX).stream()
                .filter(row -> row.isGone(rows, deadlines))
                .forEach(row -> due.add(new ForgetFragments(row.id())));
    }

    /** A command stores one node. */
    private static void indexes(Topics rows, List<Command<Topics>> due) {
        rows.indexes
                .crowded(IndexNode.PAGES, NODES_MAX)
                .flatMap(partition -> Stream.generate(() -> new StoreIndex(partition.id()))
                        .limit(partition.fullPages() / IndexNode.PAGES + 1))
                .limit(NODES_MAX)
                .forEach(due::add);
    }

    private static void groups(ConsumerGroups groups, Deadlines deadlines, List<Command<Topics>> due) {
        for (Group group : groups.byDeadline.due(deadlines, DUE_MAX, one -> !isEmpty(one))) {
            // A new leader grants the phase of a rebalance its whole time again.
            long phaseNanos = group.roster()
                    .filter(one -> one.counts().kafka() > 0)
                    .map(Roster::rebalanceNanos)
                    .orElse(0L);
            if (deadlines.isDue(groups.sessions().ledSinceNanos() + phaseNanos)) {
                due.add(new EndJoining(group.id()));
            }
        }
        Map<Integer, List<String>> silent = new LinkedHashMap<>();
        for (GroupMember member : groups.membersByEnd.due(deadlines, DUE_MAX)) {
            silent.computeIfAbsent(member.id().group(), none -> new ArrayList<>())
                    .add(member.id().member());
        }
        for (Id128 id : groups.sessions().due(deadlines, DUE_MAX)) {
            RosterEntry entry = groups.entries.rows().get(id);
            silent.computeIfAbsent(entry.group(), none -> new ArrayList<>()).add(entry.member());
        }
        silent.forEach((number, members) -> groups.byNumber
                .between(number, number, 1)
                .forEach(group -> due.add(new Leave(group.id(), members, /* isForSilence= */ true))));
        groups.spans.byDeath.due(deadlines, DUE_MAX).forEach(progress -> due.add(new Bury(progress.id())));
    }

    private static boolean isEmpty(Group group) {
        return group.state().phase() == Group.Phase.EMPTY;
    }

    @Override
    default Outcome<Topics> decide(Command<Topics> command, Topics decided, Moment moment) {
        return BeginFormat6.before(ReviseQueue.before(command.decide(decided, moment), decided), decided);
    }
}
