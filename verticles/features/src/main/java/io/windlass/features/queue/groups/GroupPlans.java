package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Receipt;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Changes of a consumer group that reach the logs of all its topics. */
public final class GroupPlans {
    private GroupPlans() {}

    /** An offset as the log of its topic sees it. */
    private record Checked(SetOffsets.Offset offset, Optional<QueueRejection> refusal) {
        static Checked in(Topics rows, int tenant, SetOffsets.Offset offset) {
            return new Checked(
                    rows.lane(tenant, offset.lane())
                            .map(lane -> offset.within(lane.start(), lane.end()))
                            .orElse(offset),
                    offset.refusal(rows, tenant));
        }
    }

    /** Gives each log the receipts of its topics. */
    public static Plan<Topics> acknowledge(Acknowledge all) {
        return count -> {
            Map<Integer, QueueCommand> commands = new TreeMap<>();
            new Logs(all.group().tenant(), count)
                    .split(all.receipts(), Receipt::topic)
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
    public static Plan<Topics> commit(SetOffsets all) {
        return count -> {
            Logs logs = new Logs(all.group().tenant(), count);
            return logs.lookUp(
                    all.offsets(),
                    SetOffsets.Offset::topic,
                    (rows, offset) -> Checked.in(rows, logs.tenant(), offset),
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
        Map<Integer, List<SetOffsets.Offset>> parts = logs.split(offsets, SetOffsets.Offset::topic);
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
                    rows -> removal(rows.readers, group),
                    removals -> remove(logs.of(group.group()), removals));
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

    private static Optional<RemoveGroup> removal(ConsumerGroups readers, Group.Id id) {
        return readers.groups
                .find(id)
                .map(group -> readers.progressOf(group).stream().map(Progress::id).toList())
                .map(progress -> new RemoveGroup(id, progress, false));
    }
}
