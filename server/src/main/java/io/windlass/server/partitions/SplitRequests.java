package io.windlass.server.partitions;

import io.vertx.core.Future;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.format.SplitState.ChildRows;
import io.windlass.kernel.format.SplitState.InspectSplit;
import io.windlass.kernel.format.SplitState.MarkSplit;
import io.windlass.kernel.format.SplitState.Report;
import io.windlass.kernel.format.SplitState.Stage;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.split.Division.Traffic;
import io.windlass.server.config.PartitionGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Checks a request to split a group, and logs it in the group's lowest partition. Used on the loop of the node's
 * partitions.
 */
record SplitRequests(Replicas maker, NodePartitions partitions, SplitSteps nodes) {
    Future<Answer> split(String name, int count, boolean isDryRun) {
        Optional<PartitionGroup> found = maker.config()
                .groups()
                .named(name)
                .filter(group -> group.kind().partitions().isPresent());
        if (found.isEmpty()) {
            return refuse("group", "group must be money, live or queue, and switched on");
        }
        PartitionGroup group = found.get();
        if (count == group.partitions()) {
            return nodes.isPending(group)
                    ? begun(group.in(group.generation() - 1))
                    : Future.succeededFuture(Answer.done(plan(group)));
        }
        if (count != 2 * group.partitions()) {
            return refuse("count", "count must be " + 2 * group.partitions() + ", twice the present number");
        }
        if (count > Lineage.PARTITIONS_MAX || group.generation() == Lineage.GENERATIONS_MAX) {
            return refuse(
                    "count",
                    "a group has at most " + Lineage.PARTITIONS_MAX + " partitions, and splits at most "
                            + Lineage.GENERATIONS_MAX + " times");
        }
        if (!maker.service().isOpen()) {
            return later(Unavailable.Reason.STARTING, "the node is starting");
        }
        if (partitions.groups().stream().noneMatch(own -> own.kind() == group.kind())) {
            return refuse("group", name + " has no data yet: set groups." + name + ".partitions instead");
        }
        if (group.isAdding()) {
            return add(group, isDryRun);
        }
        return partitions.forks().isForking(group)
                ? begun(group)
                : submit(group.first(), SplitState.READ_STAGE, answer -> {
                    Report now = Report.of(answer);
                    return now.stage() == Stage.OPEN
                            ? check(group, () -> isDryRun ? price(group) : request(group, now))
                            : begun(group);
                });
    }

    private Future<Answer> price(PartitionGroup group) {
        PartitionGroup children = group.in(group.generation() + 1);
        List<Future<Reply>> replies = new ArrayList<>();
        Collection<List<Long>> rows = read(group, FormatFeature.ONLY, new ChildRows(children.partitions()), replies);
        List<Collection<Traffic>> traffic = new ArrayList<>();
        for (Feature<?> feature : Replicas.features(maker.features(), group.name())) {
            traffic.add(traffic(group, feature, replies));
        }
        Placement placement = partitions.cluster().placement();
        boolean hasSpareNodes = partitions.cluster().isPlaced()
                && SplitPrice.relievesFullest(
                        placement.replicas() * group.partitions(),
                        partitions.cluster().reports().size());
        return ifAccepted(
                replies,
                () -> Future.succeededFuture(Answer.done(new SplitPrice(
                        plan(children),
                        rows.stream().flatMap(List::stream).toList(),
                        traffic.stream().flatMap(Collection::stream).toList(),
                        hasSpareNodes))));
    }

    private <S> Collection<Traffic> traffic(PartitionGroup group, Feature<S> feature, List<Future<Reply>> replies) {
        return SplittableFeature.divisionOf(feature)
                .traffic(2 * group.partitions())
                .map(lookup -> read(group, feature, lookup, replies))
                .orElse(List.of());
    }

    /** The results of all partitions in order, which are there once the added {@code replies} are accepted. */
    private <S, R> Collection<R> read(
            PartitionGroup group, Feature<S> feature, Lookup<S, R> lookup, List<Future<Reply>> replies) {
        Map<Integer, R> results = new ConcurrentSkipListMap<>();
        for (int number : group.numbers()) {
            replies.add(
                    maker.service().splits().ask(feature, number, lookup.into(found -> results.put(number, found))));
        }
        return results.values();
    }

    /** Empty logs need no decision: all nodes follow the first one that has them. */
    private Future<Answer> add(PartitionGroup group, boolean isDryRun) {
        if (maker.config().queue().backend().isPresent()) {
            return refuse(
                    "group", "with queue.backend=kafka the logs of the queue hold no messages: add brokers to Kafka");
        }
        if (nodes.isPending(group)) {
            return later(
                    Unavailable.Reason.OVERLOADED,
                    "the queue still adds logs: wait until GET /v1/cluster lists no splits");
        }
        PartitionGroup grown = group.in(group.generation() + 1);
        return check(group, () -> {
            if (isDryRun) {
                return Future.succeededFuture(Answer.done(plan(grown)));
            }
            partitions.forks().fork(group, grown.generation());
            return partitions
                    .forks()
                    .settled(group)
                    .compose(done -> maker.config().groups().of(group.kind()).equals(group)
                            ? later(
                                    Unavailable.Reason.INTERNAL_ERROR,
                                    "this node could not store the new logs: see its log, and send the request again")
                            : nodes.tell(SplitNotice.of(group, SplitNotice.Step.FORKING))
                                    .compose(told -> begun(group)));
        });
    }

    private Future<Answer> check(PartitionGroup group, Supplier<Future<Answer>> then) {
        if (partitions.cluster().hasMoves()) {
            return later(
                    Unavailable.Reason.OVERLOADED, "replicas are moving: wait until GET /v1/cluster lists no moves");
        }
        return nodes.tell(SplitNotice.of(group, SplitNotice.Step.CHECKING))
                .compose(why -> why.isPresent()
                        ? Future.succeededFuture(why.get())
                        : group.isAdding() ? then.get() : each(group, new InspectSplit(), then));
    }

    /** A single node has not logged its format, which rules for several partitions wait for. */
    private Future<Answer> request(PartitionGroup group, Report now) {
        return each(
                group,
                new RaiseFormat(maker.service().format().inUse()),
                () -> submit(
                        group.first(),
                        new MarkSplit(now.attempt() + 1, Stage.REQUESTED, 2 * group.partitions()),
                        done -> nodes.tell(SplitNotice.of(group, SplitNotice.Step.REQUESTED))
                                .compose(told -> begun(group))));
    }

    private Future<Answer> each(PartitionGroup group, Command<Formats> command, Supplier<Future<Answer>> then) {
        List<Future<Reply>> replies = group.numbers().stream()
                .map(number -> maker.service().splits().submit(number, command))
                .toList();
        return ifAccepted(replies, then);
    }

    private static Future<Answer> ifAccepted(List<Future<Reply>> replies, Supplier<Future<Answer>> then) {
        return Future.all(replies)
                .compose(all -> replies.stream()
                        .map(Future::result)
                        .filter(reply -> !reply.isAccepted())
                        .findFirst()
                        .map(refusal -> Future.succeededFuture(refusal.answer()))
                        .orElseGet(then));
    }

    private Future<Answer> submit(int partition, Command<Formats> command, Function<Answer, Future<Answer>> then) {
        return maker.service()
                .splits()
                .submit(partition, command)
                .compose(reply ->
                        reply.isAccepted() ? then.apply(reply.answer()) : Future.succeededFuture(reply.answer()));
    }

    private static Future<Answer> begun(PartitionGroup group) {
        return Future.succeededFuture(
                new Answer.Accepted(Answer.Success.PENDING, plan(group.in(group.generation() + 1))));
    }

    private static Document plan(PartitionGroup group) {
        return out -> {
            out.text("group", group.name());
            out.number("count", group.partitions());
            out.texts(
                    "partitions", group.numbers().stream().map(Object::toString).toList());
        };
    }

    private static Future<Answer> later(Unavailable.Reason reason, String why) {
        return Future.succeededFuture(new Unavailable(reason, why));
    }

    private static Future<Answer> refuse(String field, String detail) {
        return Future.succeededFuture(new Malformed(FieldType.INVALID_FIELD, field, detail));
    }
}
