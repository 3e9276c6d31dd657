package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.query.EventFilter;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.query.Watcher;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The operation that an endpoint performs for a valid request.
 *
 * @param <S> the state of the feature
 */
public sealed interface Verb<S> {
    /** Submits a command to the partition of its route. */
    record Submit<S>(Result result, List<Answer.Success> successes, Reader<Intent<S>> reader) implements Single<S> {
        /** A command that creates no resource and is decided at once. */
        public Submit(Result result, Reader<Intent<S>> reader) {
            this(result, List.of(Answer.Success.DONE), reader);
        }
    }

    /** Asks the committed rows of the partition of its route, or of all partitions. */
    record Ask<S>(Result result, AskReader<S> reader) implements Single<S> {}

    /** Runs a plan of several steps. */
    record Run<S>(Result result, List<Answer.Success> successes, Reader<Plan<S>> reader) implements Single<S> {
        /** A plan that makes nothing new. */
        public Run(Result result, Reader<Plan<S>> reader) {
            this(result, List.of(Answer.Success.DONE), reader);
        }
    }

    /**
     * Reads all rows of all partitions on a worker.
     *
     * @param plan answers in place of {@code survey} if it is present
     */
    record Scan<S>(Result result, Function<Request, Survey<?>> survey, Function<Request, Optional<Plan<S>>> plan)
            implements Single<S> {
        /** A scan of the newest rows. */
        public Scan(Result result, Function<Request, Survey<?>> survey) {
            this(result, survey, request -> Optional.empty());
        }
    }

    /**
     * Streams updates from the partition of its route to a client, until either side closes the
     * stream.
     *
     * @param messages the schema of each kind of message
     */
    record Watch<S>(List<Result> messages, Reader<Watching<S>> reader) implements Verb<S> {}

    /**
     * Exchanges messages with a client while it is connected, at the signal desk of its event loop.
     *
     * @param messages the schema of each kind of message to the client
     */
    record Converse<S>(List<Result> messages, Opening opening) implements Verb<S> {}

    /**
     * Answers from the transient state of the event loop's signal desk.
     *
     * @param whenEmpty the answer of a read before the group has been created
     */
    record AtDesk<S>(Result result, DeskCall call, Optional<Answer> whenEmpty) implements Single<S> {
        /** A write. */
        public AtDesk(Result result, DeskCall call) {
            this(result, call, Optional.empty());
        }
    }

    /** A verb with one answer. */
    sealed interface Single<S> extends Verb<S> {
        /** The members of a success. */
        Result result();

        /** The kinds of success that the verb can return. */
        default List<Answer.Success> successes() {
            return List.of(Answer.Success.DONE);
        }
    }

    /**
     * Submits many commands of one kind at once; each has an outcome of its own.
     *
     * <p>Each list element, or each line of a stream, has the form of a request body for {@code
     * item}. The batch's path has the same parameters as the item's path.
     *
     * @param member the one member of the body, a list
     * @param item the endpoint of a single command; its commands are routed by id. If they have an
     *     id, it is unique within the first field of the body
     * @param submit the item's verb
     * @param packing an optional fast path for typical items; it must produce the same commands as
     *     {@code submit}
     * @param singles the numbers of the endpoints that treat a body which can be packed as {@code item} does
     */
    record Batch<S>(
            String member,
            Endpoint<S> item,
            Submit<S> submit,
            Optional<Packing.Opener<S>> packing,
            Set<Integer> singles)
            implements Verb<S> {
        /** A batch whose items are all read one by one. */
        public Batch(String member, Endpoint<S> item, Submit<S> submit) {
            this(member, item, submit, Optional.empty(), Set.of());
        }
    }

    /** A request of the Redis protocol. */
    sealed interface Demand<S> {}

    /** A request to the partition of its route. */
    sealed interface Routed<S> extends Demand<S> {
        /** The partition that serves it. */
        Route route();
    }

    /**
     * A command and where it goes.
     *
     * @param across builds the equivalent command for ids that span partitions, which goes to the
     *     partition of the first id; empty if that is not supported
     * @param spread the plan that takes the place of {@code command} in a group with several
     *     partitions, made from the number of the group's lowest partition
     * @param guard steps that have to succeed first, in any group; their refusal answers the request
     */
    record Intent<S>(
            Route route,
            Command<S> command,
            Optional<Function<Places, Command<S>>> across,
            Optional<IntFunction<Plan<S>>> spread,
            Optional<Plan<S>> guard)
            implements Routed<S> {
        /** An intent without a guard. */
        public Intent(
                Route route,
                Command<S> command,
                Optional<Function<Places, Command<S>>> across,
                Optional<IntFunction<Plan<S>>> spread) {
            this(route, command, across, spread, Optional.empty());
        }

        /** A command that concerns the partitions of its ids only. */
        public Intent(Route route, Command<S> command, Optional<Function<Places, Command<S>>> across) {
            this(route, command, across, Optional.empty());
        }

        /** A command whose ids have to live in one partition. */
        public Intent(Route route, Command<S> command) {
            this(route, command, Optional.empty());
        }

        /**
         * A command that may span two partitions. {@code across} receives the partition number of
         * the route's last id.
         */
        public Intent(Route route, Command<S> command, IntFunction<? extends Command<S>> across) {
            this(route, command, Optional.of(places -> across.apply(places.of(route.lastId()))));
        }

        /**
         * Adapts this intent to a group of {@code partitions}, switching to the cross-partition
         * command if needed.
         *
         * @param first the number of the group's lowest partition
         */
        public Intent<S> in(int partitions, int first) {
            if (across.isEmpty() || route.partition(partitions).isPresent()) {
                return this;
            }
            Places places = id ->
                    first + Route.of(route.tenant(), id).partition(partitions).orElseThrow();
            return new Intent<>(route.deciding(), across.get().apply(places), Optional.empty(), spread, guard);
        }

        /** A copy with another guard. */
        public Intent<S> guardedBy(Optional<Plan<S>> other) {
            return new Intent<>(route, command, across, spread, other);
        }
    }

    /** Maps ids to partitions. */
    @FunctionalInterface
    interface Places {
        /** The number of the partition of an id. */
        int of(String id);
    }

    /** A request of the Redis protocol that takes several steps. */
    record Planned<S>(Plan<S> plan) implements Demand<S> {}

    /** A request to read committed rows. */
    sealed interface Asking<S> permits Inquiry, Plan {
        /** Its steps in a group of {@code partitions}. */
        Plan.Step<S, Answer> begin(int partitions);

        /** Selects the same rows from new events, if the answer is a page that a stream can continue. */
        default Optional<EventFilter<S>> filter() {
            return Optional.empty();
        }
    }

    /** A question and where it goes. */
    record Inquiry<S>(Route route, Question<S> question) implements Routed<S>, Asking<S> {
        @Override
        public Plan.Step<S, Answer> begin(int partitions) {
            return Plan.ask(route, question);
        }
    }

    /**
     * A client's subscription to updates.
     *
     * @param first checks that the subject exists; a refusal ends the subscription
     * @param watcher tracks what was already sent, so it serves only one client
     */
    record Watching<S>(Inquiry<S> first, Watcher<S> watcher) {}

    /** A {@link Reader} for questions. */
    @FunctionalInterface
    interface AskReader<S> {
        /**
         * Builds a question from the request, or returns an error if its fields are inconsistent.
         */
        Read<? extends Asking<S>> read(Request request);
    }

    /** Converts a request whose fields have been validated individually. */
    @FunctionalInterface
    interface Reader<T> {
        /** Returns the converted request, or an error if its fields are inconsistent. */
        Read<T> read(Request request);
    }
}
