package io.windlass.server.simulation.harness;

import io.windlass.edge.node.routing.RoutingRejection;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable.Reason;
import io.windlass.kernel.endpoint.Broadcast;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Replies;
import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * The simulated edge: parses a call as its endpoint declares, and passes it to its partition. A
 * change of a shared table is acknowledged when all partitions have it.
 */
final class Door<S> {
    private final Feature<S> feature;
    private final List<Life> lives;
    private final List<? extends Alignment.Post> deciders;
    private final PackedDoor<S> packed;
    private final Map<String, Endpoint<S>> endpoints = new HashMap<>();

    /**
     * @param lives the partitions here
     * @param deciders where each is decided
     */
    Door(Feature<S> feature, List<Life> lives, List<? extends Alignment.Post> deciders) {
        this.feature = feature;
        this.lives = lives;
        this.deciders = deciders;
        this.packed = new PackedDoor<>(feature, lives, deciders);
        for (Endpoint<S> endpoint : feature.endpoints()) {
            endpoints.put(endpoint.method() + " " + endpoint.path(), endpoint);
        }
    }

    /** Aligns the shared tables of all partitions. */
    void align(Consumer<Boolean> done) {
        Alignment.start(feature, deciders, done);
    }

    void call(SharedTable shared, Call call, Consumer<Reply> onReply) {
        if (call.is(Call.RESOLVE)) {
            ask(packed.handleOf(call.text("account_id")), onReply);
            return;
        }
        Endpoint<S> endpoint = endpoints.get(call.endpoint());
        Request request = good(ReadRequest.read(0, shared, endpoint.fields(), call.fields()), call);
        if (endpoint.verb() instanceof Verb.Submit<S> submit) {
            Verb.Intent<S> intent = good(submit.reader().read(request), call).in(lives.size(), 1);
            if (call.isStriped() && intent.spread().isPresent()) {
                spread(call, intent.route(), intent.spread().get(), onReply);
                return;
            }
            Consumer<Reply> then =
                    intent.route().target() == Route.Target.SHARED
                            ? reply -> everywhere(reply, onReply)
                            : onReply;
            deliver(
                    intent.route(),
                    partition -> partition.submit(feature, intent.command(), then),
                    onReply);
        } else if (endpoint.verb() instanceof Verb.Prepare<S> prepare) {
            Verb.Preparation<S> first = good(prepare.reader().read(request), call);
            ask(first.inquiry(), reply -> prepared(first, reply, onReply));
        } else {
            Verb.Asking<S> asking =
                    good(((Verb.Ask<S>) endpoint.verb()).reader().read(request), call);
            ask(asking, onReply);
        }
    }

    private void prepared(Verb.Preparation<S> preparation, Reply found, Consumer<Reply> onReply) {
        if (found.answer() instanceof Answer.Accepted) {
            Verb.Intent<S> intent = preparation.intent().get().in(lives.size(), 1);
            deliver(
                    intent.route(),
                    partition -> partition.submit(feature, intent.command(), onReply),
                    onReply);
        } else {
            onReply.accept(found);
        }
    }

    /** Only an opening waits for all stripes, so that transfers race with freezes and closings. */
    private void spread(Call call, Route route, Broadcast<S> spread, Consumer<Reply> onReply) {
        Consumer<Reply> then =
                reply -> {
                    Optional<Verb.Asking<S>> after =
                            call.is(Call.OPEN) && reply.answer() instanceof Answer.Accepted accepted
                                    ? spread.after(accepted)
                                    : Optional.empty();
                    after.ifPresentOrElse(
                            asking ->
                                    ask(
                                            asking,
                                            all ->
                                                    onReply.accept(
                                                            new Reply(
                                                                    all.answer(),
                                                                    reply.positions(),
                                                                    false))),
                            () -> onReply.accept(reply));
                };
        deliver(
                route,
                partition -> partition.submit(feature, spread.command(lives.size(), 1), then),
                onReply);
    }

    /** Asks the partitions from {@code index} on, in one round. */
    private void gather(Verb.Gathering<S> gathering, int index, Consumer<Reply> onReply) {
        Consumer<Reply> next =
                reply -> {
                    if (!reply.isAccepted()) {
                        onReply.accept(reply);
                    } else if (index + 1 < lives.size()) {
                        gather(gathering, index + 1, onReply);
                    } else {
                        onReply.accept(
                                new Reply(
                                        gathering.answer().orElseThrow(),
                                        reply.positions(),
                                        false));
                    }
                };
        lives.get(index).post(partition -> partition.ask(feature, gathering.question(index), next));
    }

    private void ask(Verb.Asking<S> asking, Consumer<Reply> onReply) {
        if (!(asking instanceof Verb.Inquiry<S> inquiry)) {
            gather((Verb.Gathering<S>) asking, 0, onReply);
            return;
        }
        deliver(
                inquiry.route(),
                partition -> partition.ask(feature, inquiry.question(), onReply),
                onReply);
    }

    int send(Batch batch, Consumer<Map<Parcel, Told>> onPart) {
        return packed.send(batch, onPart);
    }

    private void deliver(Route route, Consumer<Partition> task, Consumer<Reply> onReply) {
        OptionalInt target = route.partition(lives.size());
        if (target.isEmpty()) {
            onReply.accept(
                    Reply.of(Answer.rejected(RoutingRejection.NOT_SUPPORTED_ACROSS_PARTITIONS)));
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
