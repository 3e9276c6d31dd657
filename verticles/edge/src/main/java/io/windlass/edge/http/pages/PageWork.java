package io.windlass.edge.http.pages;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.WorkQueue;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Unavailable;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes public pages off the event loops. They need no key, so addresses take turns. Used on event loops. */
final class PageWork {
    private static final int THREADS = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Problem BUSY =
            Problem.of(new Unavailable(Unavailable.Reason.OVERLOADED, "too many requests wait for pages: try again"));

    /** The console, the manual and the description of the API. */
    static final PageWork FILES = new PageWork("file-pages");

    /** Scrapes wait for no other work. */
    static final PageWork METERS = new PageWork("meter-pages");

    private final WorkQueue queue;

    private PageWork(String name) {
        this.queue = new WorkQueue(name, THREADS, PATIENCE, Shed.QUERIES);
    }

    /** Runs {@code make} on a worker and then {@code send} on this loop, unless the request is shed. */
    <T> void serve(HttpServerRequest request, Supplier<T> make, Consumer<T> send) {
        Context loop = Vertx.currentContext();
        HttpServerResponse response = request.response();
        Runnable work = () -> {
            try {
                T made = make.get();
                loop.runOnContext(now -> Responder.attempt(response, () -> send.accept(made)));
            } catch (RuntimeException | Error bug) {
                loop.runOnContext(now -> Responder.fail(response, bug));
            }
        };
        String address = request.connection().remoteAddress().hostAddress();
        queue.admit(HttpGate.channel(request.connection()), address, work, () -> Responder.send(response, BUSY));
    }
}
