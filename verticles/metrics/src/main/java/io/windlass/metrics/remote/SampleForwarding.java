package io.windlass.metrics.remote;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Urls;
import io.windlass.edge.node.outbound.Egress;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.tsdb.SampleStores;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the samples that clients, targets and rules add on this node to another store by
 * remote_write, one request after the other, so that the samples of a series arrive in order.
 */
public final class SampleForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(SampleForwarding.class);

    private static final long TURN_MILLIS = 1_000;
    private static final Backoff BACKOFF = new Backoff(TURN_MILLIS, 30_000);
    private static final long WARN_MILLIS = 60_000;
    private static final int CONNECT_MILLIS = 5_000;
    private static final int ANSWER_MILLIS = 30_000;
    private static final int LAST_SECONDS = 5;
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    private static final int DONE_MAX = 299;

    private final Vertx vertx;
    private final RemoteWriteTarget to;
    private final LongSupplier clock;
    private final Egress client;
    private final ForwardQueue queue;
    private final AtomicLong sent = new AtomicLong();
    private final Promise<Void> end = Promise.promise();
    private Optional<ForwardQueue.Request> current = Optional.empty();
    private boolean isBusy;
    private boolean isStopping;
    private int failuresInARow;
    private long warnedAt;

    /** Creates the sender without starting it. */
    public SampleForwarding(
            Vertx vertx, RemoteWriteTarget to, EgressSettings egress, MemoryPool memory, LongSupplier clock) {
        this.queue = new ForwardQueue(memory, clock);
        this.vertx = vertx;
        this.to = to;
        this.clock = clock;
        this.client =
                new Egress(vertx, egress, new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS), new PoolOptions());
    }

    /** Begins with the samples that come from now on. */
    public void start(SampleStores stores) {
        stores.whenAdded(queue::add);
        vertx.setPeriodic(TURN_MILLIS, timer -> {
            if (!end.future().isComplete()) {
                queue.finish();
                send();
            }
        });
    }

    /** The samples that the other store has taken. */
    public long sent() {
        return sent.get();
    }

    /** The samples that the remote store refused, and those dropped after waiting too long. */
    public long left() {
        return queue.left();
    }

    /** Sends the next request, unless one is in flight or a retry delay is running. */
    private synchronized void send() {
        if (isBusy) {
            return;
        }
        if (current.isEmpty()) {
            current = queue.next();
        }
        if (current.isEmpty()) {
            if (isStopping) {
                end.tryComplete();
            }
            return;
        }
        isBusy = true;
        ForwardQueue.Request request = current.get();
        post(request)
                .onSuccess(answer -> answered(request, answer))
                .onFailure(trouble -> later(String.valueOf(trouble.getMessage()), 0));
    }

    private Future<StoreAnswer> post(ForwardQueue.Request request) {
        return client.request(HttpCall.OF_SETTINGS, HttpMethod.POST, to.url(), ANSWER_MILLIS)
                .compose(post -> send(post, request))
                .timeout(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }

    private Future<StoreAnswer> send(HttpClientRequest post, ForwardQueue.Request request) {
        post.putHeader("Content-Type", "application/x-protobuf")
                .putHeader("Content-Encoding", "snappy")
                .putHeader("X-Prometheus-Remote-Write-Version", "0.1.0")
                .putHeader("X-Scope-OrgID", Integer.toUnsignedString(request.tenant()));
        if (!to.token().isEmpty()) {
            post.putHeader("Authorization", "Bearer " + to.token());
        }
        return post.send(Buffer.buffer(request.body())).compose(StoreAnswer::read);
    }

    private void answered(ForwardQueue.Request request, StoreAnswer answer) {
        String words = answer.status() + " " + answer.words();
        boolean isUndone = answer.status() > DONE_MAX && answer.isUndone();
        // Some stores answer 500 to samples that they will never take, which would block the rest.
        boolean isFinal = isUndone && answer.status() == SERVER_ERROR;
        if (answer.status() == TOO_MANY || (answer.status() >= SERVER_ERROR && !isFinal)) {
            later(words, answer.retryAfterSeconds());
            return;
        }
        boolean isTaken = answer.status() <= DONE_MAX;
        if (isTaken) {
            sent.addAndGet(request.samples());
        } else if (isUndone) {
            queue.split(request);
        } else {
            queue.refused(request);
        }
        synchronized (this) {
            if (!isTaken && clock.getAsLong() - warnedAt > WARN_MILLIS) {
                warnedAt = clock.getAsLong();
                LOG.warn("{} rejects samples: {}", Urls.masked(to.url()), words);
            } else if (failuresInARow > 0) {
                LOG.info("{} accepts samples again", Urls.masked(to.url()));
            }
            failuresInARow = 0;
            isBusy = false;
            current = Optional.empty();
        }
        send();
    }

    /** Retries the request with increasing backoff, and not before {@code secondsMin}. */
    private synchronized void later(String why, long secondsMin) {
        if (failuresInARow == 0) {
            LOG.warn("{} is unreachable; samples are queued: {}", Urls.masked(to.url()), why);
        }
        failuresInARow++;
        vertx.setTimer(
                Math.max(BACKOFF.millis(failuresInARow), TimeUnit.SECONDS.toMillis(secondsMin)), timer -> goOn());
        if (isStopping) {
            end.tryComplete();
        }
    }

    private void goOn() {
        synchronized (this) {
            isBusy = false;
        }
        send();
    }

    /** Stops, after flushing the queue if the remote store answers soon. */
    public Future<Void> stop() {
        queue.finish();
        synchronized (this) {
            isStopping = true;
            if (failuresInARow > 0) {
                end.tryComplete();
            }
        }
        send();
        return end.future().timeout(LAST_SECONDS, TimeUnit.SECONDS).transform(done -> client.close());
    }
}
