package io.windlass.edge.resp;

import io.windlass.edge.listener.OneAnswer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.GuardedCommand;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The keys that a client watches, with the versions that they had. Used on the connection's event
 * loop.
 *
 * <p>{@code EXEC} compares the versions first. A write that races with the comparison is still
 * detected if it affects the same members: the first command of the transaction is refused if any
 * member that the transaction writes has changed since.
 */
final class WatchedKeys<S> {
    private static final int KEYS_MAX = 1_000;

    private final RespDesk<S> desk;
    private final int tenant;
    private final Map<String, String> versions = new LinkedHashMap<>();

    /**
     * The result of starting a transaction.
     *
     * @param isUnchanged whether the transaction may proceed
     * @param reply the reply to its first command if that was executed, or the error that prevents
     *     execution
     */
    record Start(boolean isUnchanged, Optional<Reply> reply) {}

    /** Starts with no watched keys. */
    WatchedKeys(RespDesk<S> desk, int tenant) {
        this.desk = desk;
        this.tenant = tenant;
    }

    /** Watches additional keys; {@code answer} receives the error, or empty on success. */
    void add(List<String> keys, OneAnswer<Optional<Answer>> answer) {
        if (versions.size() + keys.size() > KEYS_MAX) {
            answer.accept(Optional.of(
                    new Malformed("invalid-argument", "", "a client watches at most " + KEYS_MAX + " keys")));
            return;
        }
        ask(questions(keys), List.of(), replies -> answer.attempt(() -> answer.accept(keep(keys, replies))));
    }

    private Optional<Answer> keep(List<String> keys, List<Reply> replies) {
        for (int i = 0; i < keys.size(); i++) {
            if (!replies.get(i).isAccepted()) {
                return Optional.of(replies.get(i).answer());
            }
            versions.putIfAbsent(keys.get(i), version(replies.get(i)));
        }
        return Optional.empty();
    }

    /**
     * Compares the versions, and executes the first request if it can be made conditional on the
     * compared state.
     */
    void start(List<RespRequest> requests, OneAnswer<Start> answer) {
        List<Verb.Intent<S>> changes =
                requests.stream().flatMap(one -> change(one).stream()).toList();
        List<Verb.Intent<S>> guarded = new ArrayList<>();
        List<Read<Verb.Demand<S>>> questions = new ArrayList<>();
        requests.stream()
                .findFirst()
                .flatMap(this::change)
                .filter(first -> first.command() instanceof GuardedCommand<S>)
                .ifPresent(first -> questions.add(guard(first, changes, guarded::add)));
        int before = questions.size();
        questions.addAll(questions(List.copyOf(versions.keySet())));
        ask(
                questions,
                List.of(),
                replies -> answer.attempt(() -> {
                    List<Reply> found = replies.subList(before, replies.size());
                    Optional<Start> end = compare(found);
                    if (end.isPresent()) {
                        answer.accept(end.get());
                    } else if (guarded.isEmpty()) {
                        answer.accept(new Start(true, Optional.empty()));
                    } else {
                        submit(guarded.get(0), answer);
                    }
                }));
    }

    /** Returns the abort result if a version has changed or could not be read. */
    private Optional<Start> compare(List<Reply> replies) {
        Optional<Reply> refusal =
                replies.stream().filter(one -> !one.isAccepted()).findFirst();
        boolean isSame = refusal.isEmpty()
                && List.copyOf(versions.values())
                        .equals(replies.stream().map(WatchedKeys::version).toList());
        return isSame ? Optional.empty() : Optional.of(new Start(false, refusal));
    }

    private void submit(Verb.Intent<S> first, OneAnswer<Start> answer) {
        desk.submit(List.of(Read.good(first)), replies -> {
            Reply reply = replies.get(0);
            answer.accept(
                    reply.answer().isStale()
                            ? new Start(false, Optional.empty())
                            : new Start(true, Optional.of(reply)));
        });
    }

    /** Returns the command of a write that is not split; empty for any other request. */
    private Optional<Verb.Intent<S>> change(RespRequest request) {
        return desk.find(request.name())
                .filter(command -> command.access() != Scope.READ)
                .filter(command -> command.parts(request.arguments()).size() == 1)
                .map(command -> command.read(tenant, request.arguments()))
                .filter(read -> read instanceof Read.Good)
                .map(read -> ((Read.Good<Verb.Demand<S>>) read).value())
                .filter(demand -> demand instanceof Verb.Intent)
                .map(demand -> (Verb.Intent<S>) demand);
    }

    /**
     * Returns a query that captures the current rows and makes {@code first} conditional on them.
     */
    private static <S> Read<Verb.Demand<S>> guard(
            Verb.Intent<S> first, List<Verb.Intent<S>> all, Consumer<Verb.Intent<S>> onCommand) {
        GuardedCommand<S> command = (GuardedCommand<S>) first.command();
        List<Command<S>> others = all.stream().map(Verb.Intent::command).toList();
        return Read.good(new Verb.Inquiry<>(
                first.route(),
                new Guard<>(command, others)
                        .into(guarded -> onCommand.accept(new Verb.Intent<>(first.route(), guarded)))));
    }

    private record Guard<S>(GuardedCommand<S> command, List<Command<S>> others) implements RowLookup<S, Command<S>> {
        @Override
        public Command<S> read(S committed, Moment now) {
            return command.guarded(committed, others);
        }
    }

    private List<Read<Verb.Demand<S>>> questions(List<String> keys) {
        RespCommand<S> watch = desk.find(RespCommand.WATCH).orElseThrow();
        return keys.stream().map(key -> watch.read(tenant, List.of(key))).toList();
    }

    /** Executes {@code questions}, resubmitting deferred ones until all have replies. */
    private void ask(List<Read<Verb.Demand<S>>> questions, List<Reply> before, Consumer<List<Reply>> onReplies) {
        desk.ask(questions, Freshness.NEWEST, replies -> {
            int later = replies.indexOf(RunService.LATER);
            int served = later < 0 ? replies.size() : later;
            List<Reply> all = new ArrayList<>(before);
            all.addAll(replies.subList(0, served));
            if (served == questions.size()) {
                onReplies.accept(all);
            } else {
                ask(questions.subList(served, questions.size()), all, onReplies);
            }
        });
    }

    private static String version(Reply reply) {
        return RespWriter.text(((Answer.Accepted) reply.answer()).document());
    }
}
