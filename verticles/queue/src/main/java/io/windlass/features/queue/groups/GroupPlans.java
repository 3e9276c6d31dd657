package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Changes of a consumer group that reach the logs of all its topics. */
public final class GroupPlans {
    /** The receipts of one command, whose event must fit into the smallest frame of the log. */
    private static final int RECEIPT_CHARS_MAX = 100_000;

    private GroupPlans() {}

    /** An offset as the log of its partition sees it. */
    private record Checked(SetOffsets.Offset offset, Optional<QueueRejection> refusal) {}

    private record Check(int tenant, SetOffsets.Offset offset) implements RowLookup<Topics, Checked> {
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
    public record AllCommitted(Group.Id group) implements RowLookup<Topics, List<ReaderGroups.Committed>> {
        @Override
        public List<ReaderGroups.Committed> read(Topics rows, Moment now) {
            return rows.readers.committed(group);
        }
    }

    /**
     * Gives each log the receipts of its partitions.
     *
     * @param command makes the command of a log
     */
    public static Plan<Topics> settle(
            Group.Id group,
            List<String> receipts,
            Function<List<BoundReceipt>, QueueCommand> command,
            Spreading spread) {
        return count -> {
            List<BoundReceipt> all = receipts.stream()
                    .flatMap(words -> BoundReceipt.of(words).stream())
                    .toList();
            int pieceSize = RECEIPT_CHARS_MAX
                    / receipts.stream().mapToInt(String::length).reduce(1, Math::max);
            List<Verb.Intent<Topics>> pieces = new ArrayList<>();
            new Logs(group.tenant(), count, spread)
                    .split(all, BoundReceipt::lane)
                    .forEach((log, part) -> {
                        for (int from = 0; from < part.size(); from += pieceSize) {
                            List<BoundReceipt> piece =
                                    List.copyOf(part.subList(from, Math.min(part.size(), from + pieceSize)));
                            pieces.add(new Verb.Intent<>(Route.at(log), command.apply(piece)));
                        }
                    });
            return Plan.each(pieces, piece -> Plan.submit(piece)).then(answers -> {
                long counted = answers.stream()
                        .mapToLong(one -> AnswerNumbers.of(one, "counted"))
                        .sum();
                return Plan.done(Acknowledged.answer(counted, receipts.size()));
            });
        };
    }

    /** Sets the offsets that are sound, and tells the others. */
    public static Plan<Topics> commitEach(
            SetOffsets all, Spreading spread, Consumer<List<ReaderGroups.Refusal>> refusals) {
        return count -> {
            Logs logs = new Logs(all.group().tenant(), count, spread);
            return check(logs, all.offsets()).then(checked -> {
                refusals.accept(refusals(checked));
                return commit(
                        logs,
                        all,
                        checked.stream().filter(one -> one.refusal.isEmpty()).toList());
            });
        };
    }

    /** Deletes the offsets of partitions that exist, and tells the others. */
    public static Step<Topics, Answer> forget(
            Logs logs,
            Group.Id group,
            List<Broker.NamedPartition> lanes,
            Consumer<List<ReaderGroups.Refusal>> refusals) {
        return check(
                        logs,
                        lanes.stream()
                                .map(lane -> new SetOffsets.Offset(lane.topic(), lane.partition(), 0, ""))
                                .toList())
                .then(checked -> {
                    refusals.accept(refusals(checked));
                    Map<Integer, QueueCommand> commands = new TreeMap<>();
                    logs.split(lanes, lane -> lane)
                            .forEach((log, part) -> commands.put(log, new ForgetOffsets(group, part)));
                    return Logs.submit(commands).map(answers -> Logs.DONE);
                });
    }

    private static List<ReaderGroups.Refusal> refusals(List<Checked> checked) {
        return checked.stream()
                .flatMap(
                        one -> one.refusal.stream().map(why -> new ReaderGroups.Refusal(one.offset.lane(), why.code())))
                .toList();
    }

    private static Step<Topics, List<Checked>> check(Logs logs, List<SetOffsets.Offset> offsets) {
        return logs.lookUpLanes(offsets, SetOffsets.Offset::lane, offset -> new Check(logs.tenant(), offset));
    }

    /** Checks all offsets, so that a wrong one changes nothing, and then sets them. */
    public static Plan<Topics> commit(SetOffsets all, Spreading spread) {
        return count -> {
            Logs logs = new Logs(all.group().tenant(), count, spread);
            return check(logs, all.offsets()).then(checked -> commit(logs, all, checked));
        };
    }

    /** Like {@link #commit(SetOffsets, Spreading)}, but refuses an offset that would skip future messages. */
    public static Plan<Topics> reset(SetOffsets all, Spreading spread) {
        List<SetOffsets.Offset> latest = all.offsets().stream()
                .map(one -> new SetOffsets.Offset(one.topic(), one.partition(), SetOffsets.LATEST, ""))
                .toList();
        return count -> check(new Logs(all.group().tenant(), count, spread), latest)
                .then(checked -> {
                    Map<Broker.NamedPartition, Long> ends = new HashMap<>();
                    checked.stream()
                            .filter(one -> one.refusal.isEmpty())
                            .forEach(one -> ends.put(one.offset.lane(), one.offset.offset()));
                    return checkEnds(all, ends).then(() -> commit(all, spread).begin(count));
                });
    }

    /** Refuses the first offset that is beyond the end of its partition. */
    public static Step<Topics, Answer> checkEnds(SetOffsets all, Map<Broker.NamedPartition, Long> ends) {
        return Plan.done(all.offsets().stream()
                .filter(one -> one.offset() > ends.getOrDefault(one.lane(), Long.MAX_VALUE))
                .findFirst()
                .<Answer>map(one -> Answer.rejected(QueueRejection.OFFSET_AHEAD, out -> {
                    document(one).write(out);
                    out.number("end_offset", ends.get(one.lane()));
                }))
                .orElse(Plan.OK));
    }

    /** The coordinator comes first: it checks the member and its generation. */
    private static Step<Topics, Answer> commit(Logs logs, SetOffsets all, List<Checked> checked) {
        Optional<QueueRejection> refusal =
                checked.stream().flatMap(one -> one.refusal.stream()).findFirst();
        if (refusal.isPresent()) {
            return Plan.done(Answer.rejected(refusal.get()));
        }
        List<SetOffsets.Offset> offsets = checked.stream().map(Checked::offset).toList();
        Map<Integer, List<SetOffsets.Offset>> parts = logs.split(offsets, SetOffsets.Offset::lane);
        Group.Id group = all.group();
        int coordinator = logs.of(group.group());
        List<SetOffsets.Offset> local = parts.getOrDefault(coordinator, List.of());
        Map<Integer, SetOffsets> commands = new LinkedHashMap<>();
        commands.put(coordinator, new SetOffsets(group, all.member(), all.generation(), local));
        parts.forEach((log, part) -> commands.putIfAbsent(log, new SetOffsets(group, "", SetOffsets.ACCEPTED, part)));
        List<Document> told = offsets.stream().map(GroupPlans::document).toList();
        return Plan.each(commands.keySet(), log -> submitInPieces(log, commands.get(log)))
                .map(answers -> Answer.done(out -> out.list("offsets", told)));
    }

    private static Step<Topics, List<Answer>> submitInPieces(int log, SetOffsets commit) {
        return Plan.each(commit.pieces(), piece -> Plan.submit(Route.at(log), piece));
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
    public static Plan<Topics> remove(Group.Id group, Spreading spread) {
        return count -> {
            Logs logs = new Logs(group.tenant(), count, spread);
            return logs.readAll(new FindRemoval(group)).then(removals -> remove(logs.of(group.group()), removals));
        };
    }

    private static Step<Topics, Answer> remove(int coordinator, List<Optional<RemoveGroup>> removals) {
        Map<Integer, QueueCommand> commands = new LinkedHashMap<>();
        for (int i = 0; i < removals.size(); i++) {
            int log = (coordinator + i) % removals.size();
            removals.get(log).ifPresent(removal -> commands.put(log, removal));
        }
        return commands.isEmpty()
                ? Plan.refuse(QueueRejection.GROUP_NOT_FOUND)
                : Logs.submit(commands).map(answers -> answers.get(0));
    }

    /**
     * Removes a group from the logs in which its idle time has ended, unless it has work left. Only the coordinator
     * knows
     * the members. While it has the group, an empty commit starts the idle time of the other logs again.
     */
    public static Step<Topics, Answer> expire(Group.Id group, Logs logs) {
        return logs.readAll(new HasWork(group)).then(work -> expire(group, logs, work.contains(true)));
    }

    private static Step<Topics, Answer> expire(Group.Id group, Logs logs, boolean hasWork) {
        int coordinator = logs.of(group.group());
        return logs.readAll(new FindRemoval(group)).then(removals -> {
            boolean isCoordinated = removals.get(coordinator).isPresent();
            Map<Integer, QueueCommand> commands = new LinkedHashMap<>();
            // The coordinator comes last, so that it repeats a plan that was interrupted.
            for (int i = 1; i <= removals.size(); i++) {
                int log = (coordinator + i) % removals.size();
                boolean isRenewed = hasWork || (isCoordinated && log != coordinator);
                removals.get(log)
                        .ifPresent(removal -> commands.put(
                                log, isRenewed ? SetOffsets.byOutsider(group, List.of()) : removal.ifIdle()));
            }
            return Logs.submit(commands).map(answers -> Logs.DONE);
        });
    }

    private record FindRemoval(Group.Id id) implements RowLookup<Topics, Optional<RemoveGroup>> {
        @Override
        public Optional<RemoveGroup> read(Topics rows, Moment now) {
            return rows.readers
                    .groups
                    .find(id)
                    .map(group -> rows.readers.progressOf(group).stream()
                            .map(Progress::id)
                            .toList())
                    .map(progress -> new RemoveGroup(id, progress, false));
        }
    }
}
