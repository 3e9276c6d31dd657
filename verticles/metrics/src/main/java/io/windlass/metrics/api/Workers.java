package io.windlass.metrics.api;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.http.handler.HeavyWork;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.WorkQueue;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/** The {@link WorkQueue} of one kind of request. Used on event loops. */
public final class Workers {
    /** The time that a query may take. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int FORWARDED_BYTES_MAX = 16 << 20;

    private final HeavyWork heavy;
    private final AtomicLong forwardedBytes = new AtomicLong();

    public Workers(Vertx vertx, String name) {
        this(vertx, name, Math.max(2, halfOfProcessors()));
    }

    public Workers(Vertx vertx, String name, int count) {
        WorkQueue queue = new WorkQueue(name, count, PATIENCE, Shed.QUERIES);
        this.heavy = new HeavyWork(vertx, new HeavyWork.Queues(queue, queue));
    }

    /** The processors that one kind of work may take from the event loops. */
    public static int halfOfProcessors() {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    }

    /** Runs {@code work} for a client, and turns client and disk errors into HTTP answers. */
    Future<ApiAnswer> run(HttpServerRequest request, Callable<ApiAnswer> work) {
        return Future.future(answer ->
                heavy.admit(request, () -> attempt(work), () -> refuse(answer)).onComplete(answer));
    }

    /** The same for a request of {@code bytes} that another node has forwarded. */
    Future<ApiAnswer> run(String node, int bytes, Callable<ApiAnswer> work) {
        Promise<ApiAnswer> answer = Promise.promise();
        if (forwardedBytes.addAndGet(bytes) > FORWARDED_BYTES_MAX) {
            Shed.QUERIES.add();
            refuse(answer);
        } else {
            heavy.admit(node, () -> attempt(work), () -> refuse(answer)).onComplete(answer);
        }
        return answer.future().andThen(done -> forwardedBytes.addAndGet(-bytes));
    }

    private static void refuse(Promise<ApiAnswer> answer) {
        try {
            answer.complete(ApiEnvelope.busy());
        } catch (IOException bug) {
            answer.fail(bug);
        }
    }

    private static ApiAnswer attempt(Callable<ApiAnswer> work) throws Exception {
        try {
            return work.call();
        } catch (QueryException refused) {
            return ApiEnvelope.refused(refused);
        } catch (WireException malformed) {
            return ApiAnswer.text(ApiAnswer.BAD_REQUEST, malformed.getMessage());
        } catch (IOException | UncheckedIOException trouble) {
            return ApiEnvelope.failed(trouble.getMessage());
        }
    }
}
