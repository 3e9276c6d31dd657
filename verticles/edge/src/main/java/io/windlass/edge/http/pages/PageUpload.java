package io.windlass.edge.http.pages;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.http.handler.KeyedRequest;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageAnswer;
import java.util.Optional;
import java.util.function.Function;

/**
 * Passes a large body to a page part by part, and reads no further while a part is served. Used on
 * the connection's event loop.
 */
final class PageUpload<S> {
    private static final int PART_BYTES = 256 << 10;
    private static final int BODY_BYTES_MAX = Integer.MAX_VALUE;

    private final PageHandler<S> handler;
    private final Optional<Caller> caller;
    private final PageVisit visit;
    private final HttpServerRequest request;
    private final Page.Parts<S> parts;
    private final Optional<Page.Relayed> relayed;
    private final long startNanos;
    private Buffer part = Buffer.buffer();
    private int reservedBytes;
    private boolean isServing;
    private boolean isEnded;
    private boolean isAnswered;

    PageUpload(
            PageHandler<S> handler,
            Optional<Caller> caller,
            Page.PartsReader<S> reader,
            HttpServerRequest request,
            PageHead head,
            long startNanos) {
        this.handler = handler;
        this.caller = caller;
        this.visit = new PageVisit(head, new byte[0], handler.service(), false);
        this.request = request;
        this.relayed = handler.service()
                .uploads()
                .relay(
                        handler.feature(),
                        reader.route(visit),
                        new PageVisit(head, new byte[0], handler.service(), true));
        this.parts = reader.open(visit);
        this.startNanos = startNanos;
    }

    void begin() {
        if (request instanceof KeyedRequest keyed) {
            isEnded = true;
            keyed.collect(handler.body().room(), this::take, this::refuse);
            return;
        }
        request.handler(this::take);
        request.endHandler(end -> {
            isEnded = true;
            goOn();
        });
        request.exceptionHandler(gone -> {
            // A part that is being served keeps its memory until it ends.
            isAnswered = true;
            if (!isServing) {
                end();
            }
        });
        if (request.headers().contains(HttpHeaders.EXPECT)) {
            request.response().writeContinue();
        }
    }

    /**
     * After a refusal the rest is dropped, since many clients read no answer before they have sent
     * all.
     */
    private void take(Buffer chunk) {
        if (request.bytesRead() > BODY_BYTES_MAX) {
            refuse(Problem.ofLargeBody(BODY_BYTES_MAX));
            request.connection().close();
        } else if (!isAnswered) {
            part.appendBuffer(chunk);
            goOn();
        }
    }

    private void goOn() {
        if (isServing || isAnswered || (!isEnded && part.length() < PART_BYTES)) {
            return;
        }
        int more = (int) Math.max(0, Math.max(PART_BYTES, parts.memoryBytes()) - reservedBytes);
        if (!handler.body().room().tryAcquire(more)) {
            refuse(Problem.of(new Unavailable(
                    Unavailable.Reason.OVERLOADED, "too many large requests: send the same one again")));
            return;
        }
        reservedBytes += more;
        byte[] bytes = isEnded ? part.getBytes(0, Math.min(part.length(), PART_BYTES)) : part.getBytes();
        part = isEnded ? part.slice(bytes.length, part.length()) : Buffer.buffer();
        boolean isLast = isEnded && part.length() == 0;
        isServing = true;
        if (!isEnded) {
            request.pause();
        }
        if (relayed.isPresent()) {
            relayed.get()
                    .next(
                            bytes,
                            isLast,
                            answer -> attempt(() -> served(any -> Optional.empty(), Reply.of(answer), isLast)));
            return;
        }
        Vertx.currentContext()
                .executeBlocking(() -> parts.next(bytes, isLast), false)
                .onSuccess(reading -> attempt(() -> serve(reading, isLast)))
                .onFailure(this::fail);
    }

    private void serve(Page.Reading<S> reading, boolean isLast) {
        handler.service()
                .call(
                        handler.feature(),
                        reading.verb(),
                        visit,
                        reply -> attempt(() -> served(reading.shown(), reply, isLast)));
    }

    private void served(Function<Answer, Optional<PageAnswer>> shown, Reply reply, boolean isLast) {
        if (isLast || !reply.isAccepted()) {
            handler.record(
                    request,
                    caller,
                    reply,
                    () -> attempt(() -> answered(PageHandler.send(request, shown.apply(reply.answer()), reply))));
            return;
        }
        isServing = false;
        if (isAnswered) {
            end();
        } else if (isEnded) {
            goOn();
        } else {
            request.resume();
        }
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error bug) {
            fail(bug);
        }
    }

    private void fail(Throwable bug) {
        answered(Responder.fail(request.response(), bug));
    }

    private void refuse(Problem why) {
        answered(Responder.send(request.response(), why));
    }

    private void answered(int status) {
        if (!isAnswered) {
            handler.meter().answered(status, startNanos);
        }
        end();
        if (!isEnded) {
            request.resume();
        }
    }

    private void end() {
        isAnswered = true;
        handler.body().room().release(reservedBytes);
        reservedBytes = 0;
    }
}
