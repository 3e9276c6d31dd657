package io.windlass.edge.http.endpoint;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.handler.BodyCollector;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.partition.Reply;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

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
    private final PollBackoff pauses = new PollBackoff();
    private Optional<EventStream> events = Optional.empty();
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
        response.exceptionHandler(trouble -> isGone = true);
        response.closeHandler(gone -> isGone = true);
        ListPages pages = new ListPages(
                handler.call(),
                shape,
                entry.caller(),
                path,
                Optional.ofNullable(request.headers().get(Responder.POSITION)));
        String query = firstQuery();
        isOnePage = format != RowFormat.EVENTS && ListPages.hasLimit(query);
        ask(pages, isOnePage ? query : pages.inLongPages(query));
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
        if (format == RowFormat.EVENTS) {
            follow(pages, query, page);
        } else if (next.isEmpty() || isOnePage) {
            writeRows(page);
            response.end(format.tail());
            handler.meter().answered(200, startNanos);
        } else {
            writeRows(page);
            Runnable more = () -> Responder.attempt(response, () -> ask(pages, next.get()));
            whenWritable(() -> Followers.here().later(more));
        }
    }

    /** Sends a page of server-sent events, and asks for the events after it. */
    private void follow(ListPages pages, String query, ListedRows page) {
        if (isGone) {
            return;
        }
        pauses.polled(page.rows().size());
        page.in(format, shape, handler.heavy().of(Priority.NORMAL))
                .onSuccess(text -> Responder.attempt(response, () -> follow(pages, query, page, text)))
                .onFailure(this::abort);
    }

    private void abort(Throwable bug) {
        InternalErrors.HTTP.add(bug);
        refuse(Problem.FAILED);
    }

    private void follow(ListPages pages, String query, ListedRows page, Buffer text) {
        events.orElseThrow().write(text);
        Consumer<ListedRows> onPage = next -> Responder.attempt(response, () -> follow(pages, query, next));
        Runnable more = () -> pages.follow(query, page, onPage, this::refuse);
        whenWritable(page.cursor().isPresent() ? more : () -> pauses.after(more));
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
        if (format == RowFormat.EVENTS) {
            EventStream stream = new EventStream(request);
            events = Optional.of(stream);
            stream.begin(this::drained, () -> isGone = true);
            stream.heartbeat();
        } else {
            response.setChunked(true)
                    .putHeader(HttpHeaders.CONTENT_TYPE, format.mediaType())
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .drainHandler(room -> drained());
            write(format.head(shape));
        }
    }

    private void whenWritable(Runnable action) {
        if (events.map(EventStream::isFull).orElseGet(response::writeQueueFull)) {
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
}
