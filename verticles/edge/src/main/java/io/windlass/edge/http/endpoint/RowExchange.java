package io.windlass.edge.http.endpoint;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.base.wire.Sink;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.handler.BodyCollector;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.partition.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Streams the rows of all pages of a list, with back-pressure. A request with a {@code limit} gets
 * one page; its header {@code Link} leads to the next one (RFC 8288). Server-sent events continue
 * with new rows.
 *
 * <p>An error after the first page aborts the connection, so a response that ends normally is
 * complete. Used on the connection's event loop.
 */
final class RowExchange {
    private static final CharSequence LAST_EVENT = HttpHeaders.createOptimized("Last-Event-ID");

    private final EndpointHandler<?> handler;
    private final ListedRows.Shape shape;
    private final RowFormat format;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final long startNanos;
    private Runnable onGone = () -> {};
    private Runnable onDrain = () -> {};
    private boolean isOnePage;
    private boolean hasBegun;
    private boolean hasRows;
    private boolean isGone;

    RowExchange(
            EndpointHandler<?> handler,
            ListedRows.Shape shape,
            RowFormat format,
            HttpServerRequest request,
            long startNanos) {
        this.handler = handler;
        this.shape = shape;
        this.format = format;
        this.request = request;
        this.response = request.response();
        this.startNanos = startNanos;
    }

    /** Starts the response; {@code path} holds the path parameters. */
    void begin(List<String> path) {
        HttpGate.Entry entry = handler.gate().admit(request, handler.call().permission());
        Optional<Problem> refusal = entry.refusal().or(() -> BodyCollector.unexpected(request));
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        response.exceptionHandler(trouble -> gone());
        response.closeHandler(closed -> gone());
        ListPages pages = new ListPages(
                handler.call(),
                shape,
                entry.caller(),
                path,
                Optional.ofNullable(request.headers().get(Responder.POSITION)));
        String query = firstQuery();
        if (format == RowFormat.EVENTS) {
            EventFollower<?> follower = new EventFollower<>(handler, pages, pages.inLongPages(query), new ServerSent());
            onGone = follower::end;
            follower.begin();
        } else {
            isOnePage = ListPages.hasLimit(query);
            ask(pages, isOnePage ? query : pages.inLongPages(query));
        }
    }

    private void gone() {
        isGone = true;
        onGone.run();
    }

    /**
     * Returns the initial query; a reconnecting browser resumes after its {@code Last-Event-ID}.
     */
    private String firstQuery() {
        String query = request.query() == null ? "" : request.query();
        String last = request.headers().get(LAST_EVENT);
        return format == RowFormat.EVENTS && last != null
                ? ListPages.behind(query, URLEncoder.encode(last, StandardCharsets.UTF_8))
                : query;
    }

    private void ask(ListPages pages, String query) {
        if (!isGone) {
            pages.ask(
                    query,
                    (page, reply) -> Responder.attempt(response, () -> send(pages, query, page, reply)),
                    this::refuse);
        }
    }

    private void refuse(Problem problem) {
        if (hasBegun) {
            request.connection().close();
        } else {
            handler.meter().answered(Responder.send(response, problem), startNanos);
        }
    }

    private void send(ListPages pages, String query, ListedRows page, Reply reply) {
        if (isGone) {
            return;
        }
        Optional<String> next = page.cursor().map(cursor -> ListPages.at(query, cursor));
        if (!hasBegun) {
            begin(reply, next.filter(any -> isOnePage));
        }
        writeRows(page);
        if (next.isEmpty() || isOnePage) {
            response.end(format.tail());
            handler.meter().answered(200, startNanos);
        } else {
            Runnable more = () -> Responder.attempt(response, () -> ask(pages, next.get()));
            whenWritable(() -> PageTurns.here().later(more));
        }
    }

    private void writeRows(ListedRows page) {
        if (hasRows && !page.rows().isEmpty()) {
            write(Buffer.buffer(format.between()));
        }
        hasRows |= !page.rows().isEmpty();
        write(format.rows(shape, page.rows()));
    }

    private void write(Buffer bytes) {
        if (bytes.length() > 0) {
            response.write(bytes);
        }
    }

    private void begin(Reply reply, Optional<String> next) {
        hasBegun = true;
        if (!reply.positions().isEmpty()) {
            response.headers().add(Responder.POSITION, reply.position());
        }
        next.ifPresent(query -> response.putHeader("Link", "<" + request.path() + "?" + query + ">; rel=\"next\""));
        if (format != RowFormat.EVENTS) {
            response.setChunked(true)
                    .putHeader(HttpHeaders.CONTENT_TYPE, format.mediaType())
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .drainHandler(room -> drained());
            write(format.head(shape));
        }
    }

    private void whenWritable(Runnable action) {
        if (response.writeQueueFull()) {
            onDrain = action;
        } else {
            action.run();
        }
    }

    private void drained() {
        Runnable action = onDrain;
        onDrain = () -> {};
        Responder.attempt(response, action);
    }

    /** Server-sent events, which begin with the first page. */
    private final class ServerSent implements EventFollower.Output {
        private Optional<EventStream> events = Optional.empty();

        @Override
        public boolean isServerSent() {
            return true;
        }

        @Override
        public void page(ListedRows page, Reply reply, Runnable then) {
            if (response.closed()) {
                gone();
                return;
            }
            if (events.isEmpty()) {
                begin(reply, Optional.empty());
                events = Optional.of(new EventStream(request));
                events.get().begin(() -> {}, RowExchange.this::gone);
                events.get().heartbeat();
            }
            handler.heavy()
                    .of(Priority.NORMAL)
                    .run(page.rows().size() * RowFormat.USUAL_ROW_BYTES, () -> format.rows(shape, page.rows()))
                    .onSuccess(text -> Responder.attempt(
                            response, () -> events.orElseThrow().write(text, then)))
                    .onFailure(bug -> {
                        InternalErrors.HTTP.add(bug);
                        refuse(Problem.FAILED);
                    });
        }

        @Override
        public void rows(Sink rows, Runnable then) {
            events.orElseThrow().write(rows.array(), rows.length(), then);
        }

        @Override
        public boolean isOpen() {
            return hasBegun;
        }

        @Override
        public void fail(Problem problem) {
            if (problem.equals(Gate.ENDED)) {
                events.ifPresent(EventStream::fail);
            }
            refuse(problem);
        }
    }
}
