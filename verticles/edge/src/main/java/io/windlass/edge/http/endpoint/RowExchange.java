package io.windlass.edge.http.endpoint;

import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.base.wire.Sink;
import io.windlass.edge.http.connection.Connections;
import io.windlass.edge.http.connection.EventStream;
import io.windlass.edge.http.handler.BodyCollector;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.LargeReply;
import io.windlass.edge.listener.SlowClients;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.stream.PushedStream;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.EventFilter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Streams the rows of all pages of a list, one page in flight at a time. A request with a {@code limit} gets
 * one page; its header {@code Link} leads to the next one (RFC 8288). Server-sent events continue
 * with new rows.
 *
 * <p>An error after the first page aborts the connection, so a response that ends normally is
 * complete. Used on the connection's event loop.
 */
final class RowExchange {

    private final EndpointHandler<?> handler;
    private final ListedRows.Shape shape;
    private final RowFormat format;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final long startNanos;
    private final PageRoom room;
    private Runnable onGone = () -> {};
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
        this.room = new PageRoom(
                handler.replies(),
                (millis, task) -> Vertx.currentContext().owner().setTimer(millis, timer -> task.run()),
                () -> SlowClients.close(HttpGate.channel(request.connection())));
    }

    /** Starts the response; {@code path} holds the path parameters. */
    void begin(List<String> path) {
        HttpGate.Entry entry = handler.gate().admit(request, handler.call().permission());
        Optional<Problem> refusal =
                entry.refusal().or(() -> BodyCollector.unexpected(request)).or(this::admit);
        if (refusal.isPresent()) {
            refuse(refusal.get());
            return;
        }
        Channel channel = HttpGate.channel(request.connection());
        if (!channel.isActive()) {
            // A pipelined request hears of no close that came before its turn.
            return;
        }
        Connections.limitUnsent(channel);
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
            EventFollower<?> follower = new EventFollower<>(handler, pages, sized(pages, query), new ServerSent());
            onGone = follower::end;
            follower.begin();
        } else {
            isOnePage = ListPages.hasLimit(query);
            ask(pages, isOnePage ? query : sized(pages, query));
        }
    }

    private Optional<Problem> admit() {
        return format == RowFormat.EVENTS
                ? handler.connections().admitStream(request)
                : handler.connections().admitDownload(request);
    }

    private String sized(ListPages pages, String query) {
        return room.tryLongPage() ? pages.inLongPages(query) : ListPages.inShortPages(query);
    }

    private void gone() {
        isGone = true;
        room.close();
        onGone.run();
    }

    /**
     * Returns the initial query; a reconnecting browser resumes after its {@code Last-Event-ID}.
     */
    private String firstQuery() {
        String query = request.query() == null ? "" : request.query();
        String last = request.headers().get(EventStream.LAST_ID);
        return format == RowFormat.EVENTS && last != null
                ? ListPages.behind(query, URLEncoder.encode(last, StandardCharsets.UTF_8))
                : query;
    }

    private void ask(ListPages pages, String query) {
        if (!isGone) {
            pages.ask(query, (page, reply) -> attempt(() -> send(pages, query, page, reply)), this::refuse);
        }
    }

    private void refuse(Problem problem) {
        room.close();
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
        Buffer rows = format.rows(shape, page.rows());
        if (!hasBegun && !room.admits(rows.length())) {
            Shed.REPLIES.add();
            refuse(Problem.of(new LargeReply(handler.replies(), true).refusal()));
            return;
        }
        if (!hasBegun) {
            begin(reply, next.filter(any -> isOnePage));
        }
        room.writing(rows.length());
        if (hasRows && !page.rows().isEmpty()) {
            write(Buffer.buffer(format.between()));
        }
        hasRows |= !page.rows().isEmpty();
        Future<Void> written = write(rows);
        if (next.isEmpty() || isOnePage) {
            written.onComplete(any -> room.close());
            response.end(format.tail());
            handler.meter().answered(200, startNanos);
        } else {
            Runnable more = () ->
                    attempt(() -> goOn(handler, pages, query, page.cursor().orElseThrow()));
            written.onSuccess(any -> PageTurns.here().later(() -> room.written(more)))
                    .onFailure(why -> gone());
        }
    }

    private <S> void goOn(EndpointHandler<S> own, ListPages pages, String query, String cursor) {
        Consumer<String> nextPage = next -> attempt(() -> ask(pages, sized(pages, ListPages.at(query, next))));
        Optional<EventFilter<S>> filter =
                format == RowFormat.LINES && !isGone && shape.columns().contains(ListedRows.CUT)
                        ? pages.filter(own.call(), query)
                        : Optional.empty();
        filter.flatMap(found -> EventExport.begin(own, found, cursor, response, nextPage))
                .ifPresentOrElse(cancel -> onGone = cancel, () -> nextPage.accept(cursor));
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error bug) {
            InternalErrors.HTTP.add(bug);
            refuse(Problem.FAILED);
        }
    }

    /** The result tells when the socket has taken the bytes; the write queue of Vert.x counts only writes. */
    private Future<Void> write(Buffer bytes) {
        return bytes.length() > 0 ? response.write(bytes) : Future.succeededFuture();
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
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            write(format.head(shape));
        }
    }

    /** Server-sent events, which begin with the first page. */
    private final class ServerSent implements EventFollower.Output {
        private Optional<EventStream> events = Optional.empty();

        @Override
        public PushedStream.Framing framing() {
            return PushedStream.Framing.EVENTS;
        }

        @Override
        public void open(String cut, Reply reply) {
            if (response.closed()) {
                gone();
                return;
            }
            begin(reply, Optional.empty());
            events = Optional.of(new EventStream(request));
            events.get().begin(() -> {}, RowExchange.this::gone);
            position(cut);
        }

        @Override
        public void position(String cut) {
            events.orElseThrow().position(cut);
        }

        @Override
        public void page(ListedRows page, Runnable then) {
            handler.heavy()
                    .of(Priority.NORMAL)
                    .run(page.rows().size() * RowFormat.USUAL_ROW_BYTES, () -> format.rows(shape, page.rows()))
                    .onSuccess(text -> attempt(() -> {
                        room.writing(text.length());
                        events.orElseThrow().write(text, () -> room.written(then));
                    }))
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
        public void fail(Problem problem) {
            if (problem.equals(Gate.ENDED)) {
                events.ifPresent(EventStream::fail);
            }
            refuse(problem);
        }
    }
}
