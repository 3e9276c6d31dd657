package io.windlass.edge.node.routing;

import io.windlass.edge.node.signals.SignalRoutes;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.DeskFinder;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.signal.OpenDesk;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the signal desk of each event loop. Any thread. */
public final class Desks implements DeskFinder {
    private final HostedGroups groups;
    private final ReplyMailboxes callers;
    private final NodeService service;
    private Optional<SignalRoutes> routes = Optional.empty();

    Desks(HostedGroups groups, ReplyMailboxes callers, NodeService service) {
        this.groups = groups;
        this.callers = callers;
        this.service = service;
    }

    /** Starts routing signals; call before the node opens. */
    public void join(SignalRoutes.Network network, List<Feature<?>> features) {

        routes = Optional.of(new SignalRoutes(
                network, features, groups::of, feature -> groups.home(feature).wholeFrom()));
    }

    @Override
    public void find(Feature<?> feature, Consumer<Optional<OpenDesk>> onDesk) {
        Runnable refusal = () -> onDesk.accept(Optional.empty());
        if (!service.isOpen()) {
            refusal.run();
        } else if (!groups.isFounding(feature, callers.home(), () -> find(feature, onDesk), refusal)) {
            onDesk.accept(routes.map(open -> open.desk(feature)));
        }
    }

    @Override
    public void isUnfounded(Feature<?> feature, Consumer<Boolean> onKnown) {
        if (!service.isOpen() || service.knows(feature)) {
            onKnown.accept(false);
            return;
        }
        Consumer<Boolean> way = callers.home(onKnown, true);
        groups.unfounded(feature.group())
                .onComplete(numbers ->
                        way.accept(numbers.failed() || !numbers.result().isEmpty()));
    }

    /** Serves a request at the desk of the calling event loop. */
    void ask(Feature<?> feature, Verb.AtDesk<?> verb, Request request, Consumer<Reply> onReply) {
        find(feature, found -> ask(found, verb, request, onReply));
    }

    private static void ask(Optional<OpenDesk> found, Verb.AtDesk<?> verb, Request request, Consumer<Reply> onReply) {
        if (found.isEmpty()) {
            onReply.accept(NodeReplies.starting());
            return;
        }
        OpenDesk desk = found.get();
        verb.call().serve(desk.desk(), request, desk.nowNanos(), answer -> onReply.accept(Reply.of(answer)));
        desk.wake();
    }
}
