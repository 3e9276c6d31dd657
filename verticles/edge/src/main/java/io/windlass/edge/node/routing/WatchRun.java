package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.relay.Origin;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Follower;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Watch;
import io.windlass.kernel.query.Watcher;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches rows for one client, on this node's replica or on that of another node. When that replica
 * leaves or its node falls silent, a new watcher goes on elsewhere and begins with the full state.
 * Used on the client's loop.
 */
final class WatchRun<S> implements Watch {
    private static final long PAUSE_NANOS = 500_000_000;

    private final NodeService service;
    private final Questions questions;
    private final Feature<S> feature;
    private final Route route;
    private final Watcher<S> watcher;
    private PartitionVerticle partition;
    private final Optional<Origin> origin;
    private final Consumer<List<Document>> onNews;
    private final Mailbox<Runnable> home;
    private Optional<Watch> local = Optional.empty();
    private Optional<RelayRun<?>> relayed = Optional.empty();
    private RelaySessions.Turn turn;
    private boolean isWanted = true;
    private boolean hasEnded;

    WatchRun(
            NodeService service,
            Feature<S> feature,
            Verb.Watching<S> watching,
            Optional<Origin> origin,
            Consumer<List<Document>> onNews) {
        this.service = service;
        this.questions = service.questions();
        this.feature = feature;
        this.route = watching.first().route();
        this.watcher = watching.watcher();
        this.partition = questions.groups().find(feature, route).orElseThrow();
        this.origin = origin;
        this.onNews = onNews;
        this.home = questions.callers().home();
    }

    /** Starts a watch on rows or on the log. */
    static <S> Watch start(
            NodeService service,
            Feature<S> feature,
            Verb.Watching<S> watching,
            Request request,
            Consumer<List<Document>> onNews) {
        Questions questions = service.questions();
        if (watching.watcher() instanceof Follower<S> follower) {
            return new FollowRun<>(questions.vertx(), service, feature, follower, onNews).begin();
        }
        return new WatchRun<>(service, feature, watching, Origin.of(request), onNews).begin();
    }

    /** Starts watching; the first update is delivered after this method returns. */
    Watch begin() {
        if (partition.isLocal()) {
            local = Optional.of(partition
                    .watches()
                    .add(partition, feature, watcher, news -> home.put(() -> tell(news)), () -> home.put(this::left)));
        } else {
            next();
        }
        return this;
    }

    private void left() {
        local = Optional.empty();
        if (isWanted) {
            next();
        }
    }

    @Override
    public void next() {
        isWanted = true;
        if (local.isPresent()) {
            local.get().next();
        } else if (!hasEnded && partition.hasEnded()) {
            moveToChild();
        } else if (!hasEnded) {
            turn = relayed.isEmpty() ? RelaySessions.Turn.first() : turn.next();
            var task = new NextNews<>(feature, origin.orElseThrow(), turn);
            relayed = Optional.of(questions
                    .relay()
                    .get()
                    .of(partition, task, news -> news.ifPresentOrElse(this::tell, this::later), why -> later())
                    .startAt(relayed.map(RelayRun::node).orElse("")));
        }
    }

    /** A split may store another rule of routing, so the request is read again with the tables of the children. */
    private void moveToChild() {
        relayed = Optional.empty();
        if (questions.groups().of(feature).get(0).hasEnded()) {
            later();
        } else {
            service.align(feature, areKnown -> home.put(areKnown ? this::beginInChild : this::later));
        }
    }

    private void beginInChild() {
        if (!hasEnded && local.isEmpty() && relayed.isEmpty()) {
            Route now = origin.map(
                            one -> NextNews.watching(one, service).first().route())
                    .orElse(route);
            partition = questions.groups().find(feature, now).orElseThrow();
            begin();
        }
    }

    private void later() {
        home.later(this::next, PAUSE_NANOS);
    }

    private void tell(List<Document> news) {
        isWanted = false;
        if (!hasEnded) {
            onNews.accept(news);
        }
    }

    @Override
    public void end() {
        hasEnded = true;
        local.ifPresent(Watch::end);
        relayed.ifPresent(RelayRun::hurry);
    }
}
