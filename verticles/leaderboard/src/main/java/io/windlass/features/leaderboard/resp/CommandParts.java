package io.windlass.features.leaderboard.resp;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.keyrules.KeyCommand;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.NumberWriter;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespBatch.Line;
import io.windlass.kernel.protocol.RespCommand;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Splits commands with many arguments, so that the event of each part fits into a frame. */
final class CommandParts {
    /**
     * Members per part. With the longest names, the event of a part takes a third of a mebibyte.
     */
    private static final int MEMBERS_MAX = 1_000;

    /** The bytes of arguments at which a part ends. An event may take twice as many. */
    private static final int BYTES_MAX = 288 << 10;

    private CommandParts() {}

    static RespCommand<Leaderboards> command(Line line) {
        return SortedSetCommands.BY_NAME.get(line.name());
    }

    static boolean isRead(Line line) {
        return command(line).access() == Endpoint.Scope.READ;
    }

    /** The keys that a batch watches or names. */
    static Stream<String> keys(RespBatch batch) {
        return Stream.concat(
                batch.watches().stream().map(RespBatch.WatchedKey::key),
                batch.lines().stream().flatMap(line -> command(line).keys(line.arguments()).stream()));
    }

    /** The steps of all parts of a line. If one part is invalid, none runs. */
    static Step<Leaderboards, Answer> steps(int tenant, Line line, int partitions) {
        List<Verb.Demand<Leaderboards>> parts = new ArrayList<>();
        for (List<String> arguments : command(line).parts(line.arguments())) {
            Read<Verb.Demand<Leaderboards>> read = command(line).read(tenant, arguments);
            if (read instanceof Read.Bad<Verb.Demand<Leaderboards>> bad) {
                return Plan.refuse(bad.why());
            }
            parts.add(((Read.Good<Verb.Demand<Leaderboards>>) read).value());
        }
        return Plan.each(parts, part -> steps(part, partitions)).map(CommandParts::join);
    }

    static Step<Leaderboards, Answer> steps(Verb.Demand<Leaderboards> part, int partitions) {
        if (part instanceof Verb.Inquiry<Leaderboards> inquiry) {
            return Plan.ask(inquiry.route(), inquiry.question());
        }
        return part instanceof Verb.Intent<Leaderboards> intent
                ? Plan.submit(intent)
                : ((Verb.Planned<Leaderboards>) part).plan().begin(partitions);
    }

    /** Runs the steps of one item after the other. Items that end at once do not deepen the stack. */
    static <T> Step<Leaderboards, Answer> inTurn(Iterator<T> items, Function<T, Step<Leaderboards, Answer>> steps) {
        while (items.hasNext()) {
            Step<Leaderboards, Answer> step = steps.apply(items.next());
            if (!(step instanceof Plan.Done)) {
                return step.then(() -> inTurn(items, steps));
            }
        }
        return Plan.done(Plan.OK);
    }

    /** The first refusal, or else the sum of the numbers. Answers without numbers are all alike. */
    static Answer join(List<Answer> answers) {
        List<Long> numbers = new ArrayList<>();
        for (Answer answer : answers) {
            if (answers.size() == 1 || !(answer instanceof Answer.Accepted accepted)) {
                return answer;
            }
            accepted.document().write((NumberWriter) (name, value) -> numbers.add(value));
        }
        return numbers.isEmpty()
                ? answers.get(0)
                : KeyCommand.number(numbers.stream().mapToLong(number -> number).sum());
    }

    /** Returns one part per argument. */
    static List<List<String>> ofKeys(List<String> arguments) {
        return arguments.size() < 2
                ? List.of(arguments)
                : arguments.stream().map(List::of).toList();
    }

    /**
     * Splits the members into parts, each of which repeats the leading arguments.
     *
     * @param before the number of arguments before the first member
     * @param words the number of arguments per member
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    static List<List<String>> ofMembers(List<String> arguments, int before, int words) {
        if (arguments.size() - before <= words) {
            return List.of(arguments);
        }
        List<List<String>> parts = new ArrayList<>();
        for (int next = before; next < arguments.size(); ) {
            List<String> part = new ArrayList<>(arguments.subList(0, before));
            int end = Math.min(next + MEMBERS_MAX * words, arguments.size());
            for (int bytes = 0; next < end && (bytes < BYTES_MAX || (next - before) % words != 0); next++) {
                part.add(arguments.get(next));
                bytes += arguments.get(next).length();
            }
            parts.add(part);
        }
        return parts;
    }
}
