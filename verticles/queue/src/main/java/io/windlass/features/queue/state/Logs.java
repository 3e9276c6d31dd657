package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The partitions of the group {@code queue}, called logs here because topics have partitions too.
 *
 * <p>The name of a topic chooses its home. That log has its partitions, unless they are {@link
 * Spreads spread}. The log of a partition has its messages, its dead letters and the progress of
 * all groups in it. The name of a consumer group chooses its coordinator, the log with its members.
 *
 * @param count the number of logs
 */
public record Logs(int tenant, int count, Spreading spread) {
    /** A success without members. */
    public static final Answer DONE = Answer.done();

    /** The index of the home of a topic, or of the coordinator of a group. */
    public int of(String name) {
        return index(Route.of(tenant, name));
    }

    /** The index of the log of a partition. */
    public int of(Broker.NamedPartition lane) {
        return index(spread.route(new Topic.Id(tenant, lane.topic()), lane.partition()));
    }

    /** The log of a route. */
    public int index(Route route) {
        return spread.index(route, count);
    }

    /** Items by the log of their partitions, in their order. */
    public <T> Map<Integer, List<T>> split(List<T> items, Function<T, Broker.NamedPartition> lane) {
        Map<Integer, List<T>> parts = new TreeMap<>();
        for (T item : items) {
            parts.computeIfAbsent(of(lane.apply(item)), none -> new ArrayList<>())
                    .add(item);
        }
        return parts;
    }

    /** Looks each item up in the log of its name; the results have the order of the items. */
    public <T, R> Step<Topics, List<R>> lookUp(
            List<T> items, Function<T, String> name, Function<T, RowLookup<Topics, R>> reader) {
        return readEach(items.stream()
                .map(item -> new Placed<>(of(name.apply(item)), Optional.empty(), reader.apply(item)))
                .toList());
    }

    /** Looks each item up in the log of its partition; the results have the order of the items. */
    public <T, R> Step<Topics, List<R>> lookUpLanes(
            List<T> items, Function<T, Broker.NamedPartition> lane, Function<T, RowLookup<Topics, R>> reader) {
        return readEach(items.stream()
                .map(item -> new Placed<>(of(lane.apply(item)), Optional.of(lane.apply(item)), reader.apply(item)))
                .toList());
    }

    /** Reads all logs; the results have the order of the logs. */
    public <R> Step<Topics, List<R>> readAll(RowLookup<Topics, R> reader) {
        return Plan.readAll(count, reader);
    }

    private record Placed<R>(int log, Optional<Broker.NamedPartition> lane, RowLookup<Topics, R> reader) {}

    private record ReadEach<R>(int tenant, List<Placed<R>> all) implements Lookup<Topics, List<R>> {
        @Override
        public void need(Topics rows) {
            all.forEach(one -> one.reader.need(rows));
        }

        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<List<R>> found) {
            return areElsewhere(rows, tenant, all.stream().flatMap(one -> one.lane.stream()))
                    ? new Finding.Found<>(SharedTable.STALE)
                    : Lookup.done(
                            found,
                            all.stream().map(one -> one.reader.read(rows, now)).toList());
        }
    }

    /**
     * Whether an edge has asked this log for partitions of another, and must be told that it is
     * behind.
     */
    public static boolean areElsewhere(Topics rows, int tenant, Stream<Broker.NamedPartition> lanes) {
        return lanes.anyMatch(lane -> rows.spreads.isElsewhere(tenant, lane));
    }

    private <R> Step<Topics, List<R>> readEach(List<Placed<R>> all) {
        Map<Integer, List<Placed<R>>> parts = new TreeMap<>();
        all.forEach(
                one -> parts.computeIfAbsent(one.log, none -> new ArrayList<>()).add(one));
        Map<Integer, Lookup<Topics, List<R>>> lookups = new TreeMap<>();
        parts.forEach((log, part) -> lookups.put(log, new ReadEach<>(tenant, part)));
        return Plan.readEach(lookups).map(found -> merge(found, all.stream().map(Placed::log)));
    }

    /** Undoes a split: takes the next result of each log in {@code order}. */
    public static <R> List<R> merge(Map<Integer, List<R>> results, Stream<Integer> order) {
        Map<Integer, Iterator<R>> rest = new TreeMap<>();
        results.forEach((log, part) -> rest.put(log, part.iterator()));
        return order.map(log -> rest.get(log).next()).toList();
    }

    /** Submits a command to each of some logs, in the map's order. A refusal ends the plan. */
    public static Step<Topics, List<Answer>> submit(Map<Integer, QueueCommand> commands) {
        return Plan.each(commands.keySet(), log -> Plan.submit(Route.at(log), commands.get(log)));
    }

    /** Ends a plan by giving its result to a receiver. */
    public static <R> Step<Topics, Answer> tell(Consumer<R> receiver, R result) {
        receiver.accept(result);
        return Plan.done(DONE);
    }
}
