package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.SpreadTopics;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Changes of a consumer group that reach the logs of all its topics. */
public final class GroupPlans {
    private GroupPlans() {}

    /** An offset as the log of its partition sees it. */
    private record Checked(SetOffsets.Offset offset, Optional<QueueRejection> refusal) {}

    private record Check(int tenant, SetOffsets.Offset offset)
            implements RowLookup<Topics, Checked> {
        @Override
        public Checked read(Topics rows, Moment now) {
            return new Checked(
                    rows.lane(tenant, offset.lane())
                            .map(lane -> offset.within(lane.start(), lane.end()))
                            .orElse(offset),
                    offset.refusal(rows, tenant));
        }
    }

    /** Reads the committed offsets of a group in the partitions of one log. */
    public record AllCommitted(Group.Id group)
            implements RowLookup<Topics, List<ReaderGroups.Committed>> {
        @Override
        public List<ReaderGroups.Committed> read(Topics rows, Moment now) {
            return rows.readers.committed(group);
        }
    }

    /** Gives each log the receipts of its partitions. */
    public static Plan<Topics> acknowledge(Acknowledge all, SpreadTopics spread) {
        return count -> {
            Map<Integer, QueueCommand> commands = new TreeMap<>();
            new Logs(all.group().tenant(), count, spread)
                    .split(all.receipts(), Receipt::lane)
                    .forEach((log, part) -> commands.put(log, all.with(part)));
            return Logs.submit(
                    commands,
                    answers -> {
                        long counted =
                                answers.stream()
                                        .mapToLong(one -> AnswerNumbers.of(one, "counted"))
                                        .sum();
                        return new Plan.Done<>(Acknowledged.answer(counted, all.receipts().size()));
                    });
        };
    }

    /** Checks all offsets, so that a wrong one changes nothing, and then sets them. */
    public static Plan<Topics> commit(SetOffsets all, SpreadTopics spread) {
        return count -> {
            Logs logs = new Logs(all.group().tenant(), count, spread);
            return logs.lookUpLanes(
                    all.offsets(),
                    SetOffsets.Offset::lane,
                    offset -> new Check(logs.tenant(), offset),
                    checked -> commit(logs, all, checked));
        };
    }

    /** The coordinator comes first: it checks the member and its generation. */
    private static Plan.Step<Topics> commit(Logs logs, SetOffsets all, List<Checked> checked) {
        Optional<QueueRejection> refusal =
                checked.stream().flatMap(one -> one.refusal.stream()).findFirst();
        if (refusal.isPresent()) {
            return new Plan.Done<>(Answer.rejected(refusal.get()));
        }
        List<SetOffsets.Offset> offsets = checked.stream().map(Checked::offset).toList();
        Map<Integer, List<SetOffsets.Offset>> parts = logs.split(offsets, SetOffsets.Offset::lane);
        Group.Id group = all.group();
        int coordinator = logs.of(group.group());
        List<SetOffsets.Offset> local = parts.getOrDefault(coordinator, List.of());
        Map<Integer, QueueCommand> commands = new LinkedHashMap<>();
        commands.put(coordinator, new SetOffsets(group, all.member(), all.generation(), local));
        parts.forEach(
                (log, part) ->
                        commands.putIfAbsent(
                                log, new SetOffsets(group, "", SetOffsets.ACCEPTED, part)));
        List<Document> told = offsets.stream().map(GroupPlans::document).toList();
        return Logs.submit(
                commands,
                answers -> new Plan.Done<>(Answer.done(out -> out.list("offsets", told))));
    }

    private static Document document(SetOffsets.Offset offset) {
        return out -> {
            out.text("topic", offset.topic());
            out.number("partition", offset.partition());
            out.number("offset", offset.offset());
        };
    }

    /**
     * Removes a group from its coordinator, which refuses if it has members, and then from the
     * others.
     */
    public static Plan<Topics> remove(Group.Id group) {
        return count -> {
            Logs logs = new Logs(group.tenant(), count);
            return logs.readAll(
                    new FindRemoval(group), removals -> remove(logs.of(group.group()), removals));
        };
    }

    private static Plan.Step<Topics> remove(int coordinator, List<Optional<RemoveGroup>> removals) {
        Map<Integer, QueueCommand> commands = new LinkedHashMap<>();
        for (int i = 0; i < removals.size(); i++) {
            int log = (coordinator + i) % removals.size();
            removals.get(log).ifPresent(removal -> commands.put(log, removal));
        }
        return commands.isEmpty()
                ? new Plan.Done<>(Answer.rejected(QueueRejection.GROUP_NOT_FOUND))
                : Logs.submit(commands, answers -> new Plan.Done<>(answers.get(0)));
    }

    private record FindRemoval(Group.Id id) implements RowLookup<Topics, Optional<RemoveGroup>> {
        @Override
        public Optional<RemoveGroup> read(Topics rows, Moment now) {
            return rows.readers
                    .groups
                    .find(id)
                    .map(
                            group ->
                                    rows.readers.progressOf(group).stream()
                                            .map(Progress::id)
                                            .toList())
                    .map(progress -> new RemoveGroup(id, progress, false));
        }
    }
}
