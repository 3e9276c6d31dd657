package io.windlass.edge.node.routing;

import io.windlass.edge.cluster.relay.Origin;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Watch;
import io.windlass.kernel.query.Watcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits for the next update of a watch whose client is connected to another node. The result is
 * empty if the watch has to begin anew, and an empty list if it has ended for good.
 */
record NextNews<S>(Feature<S> feature, Origin origin, RelaySessions.Turn turn)
        implements RelayTask<Optional<List<Document>>> {
    /** A client that reads nothing for so long gets the full state when it reads again. */
    private static final Duration LEASE = Duration.ofSeconds(30);

    private static final int WATCHER_BYTES = 1_024;

    @Override
    public boolean mayWait() {
        return true;
    }

    @Override
    public void run(Host host, ReplyWay<Optional<List<Document>>> onResult) {
        Optional<RelaySessions.Session> known = host.sessions().take(turn);
        if (known.isPresent()) {
            Open open = (Open) known.get();
            open.await(host, turn, onResult);
            open.watch.next();
            return;
        }
        Verb.Watching<S> watching = watching(origin, host.service());
        // The strong read keeps this replica from showing less than an earlier one has.
        host.questions()
                .ask(
                        feature,
                        watching.first(),
                        Freshness.NEWEST,
                        reply -> onResult.attempt(() -> {
                            if (reply.isAccepted()) {
                                begin(host, watching.watcher(), onResult);
                            } else {
                                onResult.accept(
                                        reply.answer() instanceof Unavailable
                                                ? Optional.empty()
                                                : Optional.of(List.of()));
                            }
                        }));
    }

    /** Reads a watch with the tables that this node has now. */
    @SuppressWarnings("unchecked") // The origin is that of a watch of this feature.
    static <S> Verb.Watching<S> watching(Origin origin, NodeService service) {
        Origin.Call call = ((Read.Good<Origin.Call>) origin.read(service)).value();
        return ((Read.Good<Verb.Watching<S>>)
                        ((Verb.Watch<S>) call.verb()).reader().read(call.request()))
                .value();
    }

    private void begin(Host host, Watcher<S> watcher, ReplyWay<Optional<List<Document>>> onResult) {
        Mailbox<Runnable> home = host.questions().callers().home();
        Open open = new Open();
        open.watch = host.partition()
                .watches()
                .add(
                        host.partition(),
                        feature,
                        watcher,
                        news -> home.put(() -> open.tell(Optional.of(news))),
                        () -> home.put(open::end));
        open.await(host, turn, onResult);
    }

    /** A watcher on this node. Used on the loop of relayed tasks. */
    private static final class Open implements RelaySessions.Session {
        private Watch watch;
        private Consumer<Optional<List<Document>>> waiting = news -> {};
        private boolean hasEnded;

        void await(Host host, RelaySessions.Turn turn, Consumer<Optional<List<Document>>> onResult) {
            Mailbox<Runnable> home = host.questions().callers().home();
            Runnable forget = host.patience().await(() -> home.put(this::end));
            waiting = news -> {
                forget.run();
                if (news.isPresent()) {
                    // The update goes first: a session without memory only begins anew.
                    onResult.accept(
                            news.map(all -> all.stream().map(Open::opaque).toList()));
                    host.sessions().keep(turn, this, LEASE);
                } else {
                    onResult.accept(news);
                }
            };
            if (hasEnded) {
                end();
            }
        }

        /** Hides the class of a document, so that it travels as its members. */
        private static Document opaque(Document document) {
            return out -> document.write(out);
        }

        void tell(Optional<List<Document>> news) {
            Consumer<Optional<List<Document>>> once = waiting;
            waiting = later -> {};
            once.accept(news);
        }

        @Override
        public long memoryBytes() {
            return WATCHER_BYTES;
        }

        @Override
        public void end() {
            hasEnded = true;
            watch.end();
            tell(Optional.empty());
        }
    }
}
