package io.windlass.edge.http.push;

import io.windlass.edge.http.connection.PushConnection;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.LargeReply;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Resumable;
import io.windlass.kernel.partition.Watch;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends updates to one client with back-pressure; changes that occur while the client is not
 * reading are coalesced. Used on the connection's event loop.
 */
final class NewsFeed {

    private final PushConnection line;
    private final Rendering rendering;
    private final LargeReply unread;
    private Watch watch;
    private boolean isWaiting;
    private boolean hasEnded;

    /** {@code rendering} is shared by all feeds of the event loop. */
    NewsFeed(PushConnection line, Rendering rendering, LargeReply unread) {
        this.unread = unread;
        this.line = line;
        this.rendering = rendering;
    }

    /** Starts the feed; {@code watcher} creates the watch from the update callback. */
    void begin(Function<Consumer<List<Document>>, Watch> watcher) {
        watch = watcher.apply(this::send);
        line.begin(this::onDrained, () -> {
            hasEnded = true;
            unread.release();
            watch.end();
        });
    }

    private void send(List<Document> news) {
        if (hasEnded) {
            return;
        }
        if (news.isEmpty()) {
            line.fail();
            return;
        }
        try {
            List<byte[]> messages = news.stream().map(rendering::of).toList();
            if (!unread.tryHold(messages.stream().mapToLong(text -> text.length).sum())) {
                line.sendAway();
                return;
            }
            for (int i = 0; i < messages.size(); i++) {
                if (news.get(i) instanceof Resumable resumable) {
                    line.send(messages.get(i), resumable.position());
                } else {
                    line.send(messages.get(i));
                }
            }
            line.flush();
        } catch (RuntimeException | Error exception) {
            InternalErrors.HTTP.add(exception);
            line.fail();
            return;
        }
        if (line.isFull()) {
            isWaiting = true;
        } else {
            unread.release();
            watch.next();
        }
    }

    private void onDrained() {
        if (isWaiting) {
            isWaiting = false;
            unread.release();
            watch.next();
        }
    }
}
