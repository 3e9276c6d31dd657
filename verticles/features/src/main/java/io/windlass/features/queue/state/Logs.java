package io.windlass.features.queue.state;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The partitions of the group {@code queue}, called logs here because topics have partitions too.
 *
 * <p>The name of a topic chooses the log with its messages, its dead letters and the progress of
 * all groups in it. The name of a consumer group chooses its coordinator, the log with its members.
 *
 * @param count the number of logs
 */
public record Logs(int tenant, int count) {
    /** A success without members. */
    public static final Answer DONE = Answer.done(out -> {});

    /** The index of the log of a topic, or of the coordinator of a group. */
    public int of(String name) {
        return Route.of(tenant, name).partition(count).orElseThrow();
    }

    /** Items by the log of their names, in their order. */
    public <T> Map<Integer, List<T>> split(Collection<T> items, Function<T, String> name) {
        Map<Integer, List<T>> parts = new TreeMap<>();
        for (T item : items) {
            parts.computeIfAbsent(of(name.apply(item)), none -> new ArrayList<>()).add(item);
        }
        return parts;
    }

    /** Looks each item up in the log of its name; the results have the order of the items. */
    public <T, R> Plan.Step<Topics> lookUp(
            List<T> items,
            Function<T, String> name,
            BiFunction<Topics, T, R> reader,
            Function<List<R>, Plan.Step<Topics>> then) {
        List<R> results = new ArrayList<>(Collections.nCopies(items.size(), null));
        List<Integer> indexes = IntStream.range(0, items.size()).boxed().toList();
        Map<Integer, Question<Topics>> questions = new TreeMap<>();
        for (var part : split(indexes, i -> name.apply(items.get(i))).entrySet()) {
            questions.put(
                    part.getKey(),
                    (rows, now) -> {
                        part.getValue()
                                .forEach(i -> results.set(i, reader.apply(rows, items.get(i))));
                        return new Finding.Found<>(DONE);
                    });
        }
        return new Plan.Ask<>(questions, Plan.ifAccepted(() -> then.apply(results)));
    }

    /** Reads all logs; the results have the order of the logs. */
    public <R> Plan.Step<Topics> readAll(
            Function<Topics, R> reader, Function<List<R>, Plan.Step<Topics>> then) {
        List<R> results = new ArrayList<>(Collections.nCopies(count, null));
        Map<Integer, Question<Topics>> questions = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            int log = i;
            questions.put(
                    log,
                    (rows, now) -> {
                        results.set(log, reader.apply(rows));
                        return new Finding.Found<>(DONE);
                    });
        }
        return new Plan.Ask<>(questions, Plan.ifAccepted(() -> then.apply(results)));
    }

    /** Submits a command to each of some logs, in the map's order. A refusal ends the plan. */
    public static Plan.Step<Topics> submit(
            Map<Integer, QueueCommand> commands, Function<List<Answer>, Plan.Step<Topics>> then) {
        return submit(List.copyOf(commands.entrySet()), new ArrayList<>(), then);
    }

    private static Plan.Step<Topics> submit(
            List<Map.Entry<Integer, QueueCommand>> commands,
            List<Answer> answers,
            Function<List<Answer>, Plan.Step<Topics>> then) {
        if (answers.size() == commands.size()) {
            return then.apply(answers);
        }
        Map.Entry<Integer, QueueCommand> next = commands.get(answers.size());
        return new Plan.Submit<>(
                next.getKey(),
                next.getValue(),
                answer -> {
                    answers.add(answer);
                    return Plan.ifAccepted(() -> submit(commands, answers, then)).apply(answer);
                });
    }

    /** Ends a plan by giving its result to a receiver. */
    public static <R> Plan.Step<Topics> tell(Consumer<R> receiver, R result) {
        receiver.accept(result);
        return new Plan.Done<>(DONE);
    }
}
