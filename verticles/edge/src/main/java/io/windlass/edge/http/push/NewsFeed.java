package io.windlass.edge.http.push;

import io.vertx.core.Vertx;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.partition.Watch;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends updates to one client with back-pressure; changes that occur while the client is not
 * reading are coalesced. Used on the connection's event loop.
 */
final class NewsFeed {
    /** The heartbeat interval; proxies and browsers drop a connection that is idle for 30 s. */
    private static final long BEAT_MILLIS = 15_000;

    private final NewsLine line;
    private final Rendering rendering;
    private final Vertx vertx = Vertx.currentContext().owner();
    private Watch watch;
    private boolean isWaiting;
    private boolean hasEnded;

    /** {@code rendering} is shared by all feeds of the event loop. */
    NewsFeed(NewsLine line, Rendering rendering) {
        this.line = line;
        this.rendering = rendering;
    }

    /** Starts the feed; {@code watcher} creates the watch from the update callback. */
    void begin(Function<Consumer<List<Document>>, Watch> watcher) {
        watch = watcher.apply(this::send);
        long timer = vertx.setPeriodic(BEAT_MILLIS, beat -> beat());
        line.listen(
                this::onDrained,
                () -> {
                    hasEnded = true;
                    vertx.cancelTimer(timer);
                    watch.end();
                });
    }

    private void send(List<Document> news) {
        if (hasEnded) {
            return;
        }
        if (news.isEmpty()) {
            line.end();
            return;
        }
        try {
            news.forEach(message -> line.send(rendering.of(message)));
        } catch (RuntimeException | Error exception) {
            InternalErrors.HTTP.add(exception);
            line.end();
            return;
        }
        if (line.isFull()) {
            isWaiting = true;
        } else {
            watch.next();
        }
    }

    private void onDrained() {
        if (isWaiting) {
            isWaiting = false;
            watch.next();
        }
    }

    private void beat() {
        if (!line.isFull()) {
            line.beat();
        }
    }
}
