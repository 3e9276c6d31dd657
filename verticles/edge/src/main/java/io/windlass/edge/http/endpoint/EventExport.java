package io.windlass.edge.http.endpoint;

import io.netty.buffer.Unpooled;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.buffer.BufferInternal;
import io.windlass.base.wire.Sink;
import io.windlass.edge.request.PositionsCursor;
import io.windlass.edge.stream.PushedStream;
import io.windlass.edge.stream.StreamThread;
import io.windlass.kernel.query.EventFilter;
import java.util.Optional;
import java.util.function.Consumer;

/** Pushes a part of an export of events from the files, between two of its pages. Used on the connection's loop. */
final class EventExport<S> implements PushedStream.Receiver {
    private final Context loop = Vertx.currentContext();
    private final HttpServerResponse response;
    private final StreamThread<S> thread;
    private final PositionsCursor cursor;
    private final Consumer<String> onEnd;
    private Optional<PushedStream<S>> stream = Optional.empty();

    private EventExport(
            HttpServerResponse response, StreamThread<S> thread, PositionsCursor cursor, Consumer<String> onEnd) {
        this.response = response;
        this.thread = thread;
        this.cursor = cursor;
        this.onEnd = onEnd;
    }

    /**
     * Goes on at a cursor, and returns the action that cancels it; empty if a page has to be read instead.
     *
     * @param onEnd gets the cursor of the next page
     */
    static <S> Optional<Runnable> begin(
            EndpointHandler<S> handler,
            EventFilter<S> filter,
            String cursor,
            HttpServerResponse response,
            Consumer<String> onEnd) {
        return handler.streamThread()
                .map(thread -> new EventExport<>(response, thread, PositionsCursor.read(cursor), onEnd))
                .flatMap(export -> export.begin(filter));
    }

    private Optional<Runnable> begin(EventFilter<S> filter) {
        thread.open(filter);
        stream = thread.catchUp(filter, cut(0), Optional.of(cut(1)), this);
        if (stream.isEmpty()) {
            thread.close();
        }
        return stream.map(any -> this::end);
    }

    /** A cursor has the cut that was reached, and the one at which the listing ends. */
    private String cut(int index) {
        return cursor.key().split("-", -1)[index];
    }

    private void end() {
        stream.ifPresent(open -> {
            open.end();
            thread.close();
        });
        stream = Optional.empty();
    }

    @Override
    public PushedStream.Framing framing() {
        return PushedStream.Framing.LINES;
    }

    @Override
    public void rows(Sink rows) {
        loop.runOnContext(nothing -> PageTurns.here()
                .later(() -> stream.ifPresent(open -> response.write(
                                BufferInternal.buffer(Unpooled.wrappedBuffer(rows.array(), 0, rows.length())))
                        .onSuccess(any -> open.written())
                        .onFailure(gone -> end()))));
    }

    @Override
    public void behind(String cut) {
        loop.runOnContext(nothing -> {
            end();
            onEnd.accept(new PositionsCursor(cut + "-" + cut(1), cursor.query()).text());
        });
    }
}
