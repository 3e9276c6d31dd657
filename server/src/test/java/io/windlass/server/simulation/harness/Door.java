package io.windlass.server.simulation.harness;

import io.windlass.edge.node.routing.RoutingRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Replies;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The simulated edge: parses a call as its endpoint declares, and passes it to its partition. A
 * change of a shared table is acknowledged when all partitions have it.
 */
final class Door<S> {
    private final Feature<S> feature;
    private final List<Life> lives;
    private final List<? extends Alignment.Post> deciders;
    private final int first;
    private final PackedDoor<S> packed;
    private final Map<String, Endpoint<S>> endpoints = new HashMap<>();
    private UnaryOperator<Command<S>> format = Upgrading::sometimes;

    /**
     * @param lives the partitions here
     * @param deciders where each is decided
     */
    Door(Feature<S> feature, List<Life> lives, List<? extends Alignment.Post> deciders) {
        this(feature, lives, deciders, 1);
    }

    /** The same for a group whose lowest partition has the number {@code first}. */
    Door(Feature<S> feature, List<Life> lives, List<? extends Alignment.Post> deciders, int first) {
        this.first = first;
        this.feature = feature;
        this.lives = lives;
        this.deciders = deciders;
        this.packed = new PackedDoor<>(feature, lives, deciders);
        for (Endpoint<S> endpoint : feature.endpoints()) {
            endpoints.put(endpoint.method() + " " + endpoint.path(), endpoint);
        }
    }

    int first() {
        return first;
    }

    /** Makes every command log the newest format. */
    Door<S> upgraded() {
        format = UnaryOperator.identity();
        return this;
    }

    /** Aligns the shared tables of all partitions. */
    void align(Consumer<Boolean> done) {
        Alignment.start(feature, deciders, done);
    }

    void call(SharedTable shared, Call call, Consumer<Reply> onReply) {
        if (call.is(Call.RESOLVE)) {
            ask(packed.handleOf(call.text("account_id")), false, onReply);
            return;
        }
        Endpoint<S> endpoint = endpoints.get(call.endpoint());
        Request request = good(ReadRequest.read(0, shared, endpoint.fields(), call.fields()), call);

        if (endpoint.verb() instanceof Verb.Submit<S>
                || call.is(Call.GROUP)
                || call.endpoint().startsWith("POST /v1/accounts/")) {
            Verb.Intent<S> intent = intent(endpoint.verb(), request, call).in(lives.size(), first);
            // A change of stripes waits for none, so that transfers race with it. Groups with hold
            // legs run without their plan, since the model knows no leg that funds another.
            boolean isPlanned = call.is(Call.OPEN)
                    ? call.isStriped()
                    : call.is(Call.TRANSFER)
                            || (call.is(Call.GROUP) && !call.text("legs").contains("hold_id"));
            if (isPlanned && lives.size() > 1 && intent.spread().isPresent()) {
                run(intent.spread().get().apply(first), onReply);
                return;
            }
            Consumer<Reply> then =
                    intent.route().target() == Route.Target.SHARED ? reply -> everywhere(reply, onReply) : onReply;
            deliver(
                    intent.route(),
                    partition -> partition.submit(feature, format.apply(intent.command()), then),
                    onReply);
        } else if (endpoint.verb() instanceof Verb.Run<S> planned) {
            run(good(planned.reader().read(request), call), onReply);
        } else {
            Verb.Asking<S> asking =
                    good(((Verb.Ask<S>) endpoint.verb()).reader().read(request), call);
            ask(asking, false, onReply);
        }
    }

    /**
     * The plan of a group or of a change of an account submits once, unless it has a precondition. A group first reads
     * its holds, and finds none here: the model has no shares and no references, which are all that they decide.
     */
    private Verb.Intent<S> intent(Verb<S> verb, Request request, Call call) {
        if (!(verb instanceof Verb.Run<S> planned)) {
            return good(((Verb.Submit<S>) verb).reader().read(request), call);
        }
        Plan.Step<S, Answer> step = good(planned.reader().read(request), call).begin(lives.size());
        while (call.is(Call.GROUP) && Plans.intent(step).isEmpty()) {
            step = ((Plan.Pending<S, Answer>) step).next().apply(Plan.OK);
        }
        return Plans.intent(step).orElseThrow();
    }

    void run(Plan<S> plan, Consumer<Reply> onReply) {
        new SimulatedPlans<S>(
                        lives.size(),
                        (one, then) -> ask(
                                one, lives instanceof Holdings || one.route().target() == Route.Target.INDEX, then),
                        this::submit)
                .run(plan, onReply);
    }

    private void submit(Verb.Intent<S> unplaced, Consumer<Reply> then) {
        Verb.Intent<S> intent = unplaced.in(lives.size(), first);
        if (intent.route().target() == Route.Target.INDEX) {
            deciders.get(intent.route().shift()).post(partition -> partition.submit(feature, intent.command(), then));
        } else {
            deliver(
                    intent.route(),
                    partition -> partition.submit(feature, Upgrading.sometimes(intent.command()), then),
                    then);
        }
    }

    private void read(int index, boolean isNewest, Consumer<Partition> task, Consumer<Reply> onReply) {
        if (isNewest) {
            deciders.get(index).read(task, () -> onReply.accept(Reply.of(Unavailable.FAILED)));
        } else {
            lives.get(index).post(task);
        }
    }

    /**
     * @param isNewest whether the leaders answer, as for a plan on a node whose replicas change
     */
    private void ask(Verb.Asking<S> asking, boolean isNewest, Consumer<Reply> onReply) {
        if (!(asking instanceof Verb.Inquiry<S> inquiry)) {
            new SimulatedPlans<S>(lives.size(), (one, then) -> ask(one, isNewest, then), this::submit)
                    .run(asking, onReply);
            return;
        }
        Consumer<Partition> task = partition -> partition.ask(feature, inquiry.question(), onReply);
        inquiry.route()
                .partition(lives.size())
                .ifPresentOrElse(
                        index -> read(index, isNewest, task, onReply), () -> deliver(inquiry.route(), task, onReply));
    }

    int send(Batch batch, Consumer<Map<Parcel, Told>> onPart) {
        return packed.send(batch, first, onPart);
    }

    private void deliver(Route route, Consumer<Partition> task, Consumer<Reply> onReply) {
        OptionalInt target = route.partition(lives.size());
        if (target.isEmpty()) {
            onReply.accept(Reply.of(Answer.rejected(RoutingRejection.NOT_SUPPORTED_ACROSS_PARTITIONS)));
        } else {
            lives.get(target.getAsInt()).post(task);
        }
    }

    private void everywhere(Reply reply, Consumer<Reply> onReply) {
        if (reply.answer() instanceof Answer.Accepted) {
            Reply later = Replies.unavailable(Reason.OUTCOME_UNKNOWN, "not everywhere yet");
            align(all -> onReply.accept(all ? reply : later));
        } else {
            onReply.accept(reply);
        }
    }

    /** Parses a call; simulated clients send only well-formed ones. */
    private static <T> T good(Read<T> read, Call call) {
        if (read instanceof Read.Bad<T> bad) {
            throw new Violation(call + " was refused by the edge: " + bad.why());
        }
        return ((Read.Good<T>) read).value();
    }
}
