package io.windlass.metrics.forward;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Urls;
import io.windlass.edge.node.outbound.HttpExchanges;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.forward.ForwardQueue.Request;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.scrape.job.RemoteWriteTarget;
import io.windlass.metrics.tsdb.OutgoingSamples.Lane;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one queue to its store, one request after the other, so that the samples of a series arrive in order. */
final class ForwardSender {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardSender.class);
    private static final Backoff BACKOFF = new Backoff(500, 5_000);
    private static final long WARN_MILLIS = 60_000;
    private static final long BEHIND_MILLIS = 10_000;

    /** The bisections of one file, so that a store that refuses everything does not hold up the queue. */
    private static final int SPLITS_MAX = 500;

    final ForwardQueue queue;
    final TaskLimit turns = TaskLimit.ofTimer();
    volatile RemoteWriteTarget to;

    private final Shared shared;
    private final int rights;
    private final MemoryPool memory;
    private final Deque<Request> pending = new ArrayDeque<>();
    private Future<Void> running = Future.succeededFuture();
    private long heldBytes;
    private int answers;
    private int failures;
    private long retryAt = now();
    private long warnedAt = now() - 2 * WARN_MILLIS;
    private volatile long drainedAt = now();

    /** The parts that all senders share; {@code sent} and {@code lost} count samples. */
    record Shared(HttpExchanges http, WorkerExecutor workers, LongAdder sent, LongAdder lost) {}

    /** Creates a sender that reaches addresses and files as the tenant {@code rights}. */
    ForwardSender(Shared shared, ForwardQueue queue, RemoteWriteTarget to, int rights, MemoryPool memory) {
        this.shared = shared;
        this.queue = queue;
        this.to = to;
        this.rights = rights;
        this.memory = memory;
    }

    /** The value of {@link SampleForwarding#ROUTE}. */
    String route() {
        return Integer.toHexString((to.url() + to.http().hashCode()).hashCode());
    }

    boolean isBehind() {
        return now() - drainedAt > BEHIND_MILLIS;
    }

    /** Sends until the queue is empty or the store fails, unless that is under way or has just failed. */
    synchronized Future<Void> drain() {
        if (running.isComplete() && now() >= retryAt) {
            Promise<Void> done = Promise.promise();
            running = done.future();
            step(done);
        }
        return running;
    }

    private void step(Promise<Void> done) {
        shared.workers
                .executeBlocking(this::send, false)
                .compose(goesOn -> goesOn)
                .onComplete(result -> {
                    if (result.succeeded() && result.result()) {
                        step(done);
                        return;
                    }
                    if (result.failed()) {
                        retryLater(result.cause().getMessage(), 0);
                    }
                    done.complete();
                });
    }

    /** Sends one request; the result says whether the next follows at once. */
    private synchronized Future<Boolean> send() throws IOException {
        if (pending.isEmpty()) {
            if (memory.free() <= 0) {
                return Future.succeededFuture(false);
            }
            pending.addAll(queue.oldest());
            heldBytes = pending.stream()
                    .mapToLong(request -> request.message().length)
                    .sum();
            memory.acquire(heldBytes);
        }
        if (pending.isEmpty()) {
            return Future.succeededFuture(endFile());
        }
        Map<String, String> headers = new HashMap<>(to.headers());
        headers.put("Content-Type", "application/x-protobuf");
        headers.put("Content-Encoding", "snappy");
        headers.put("X-Prometheus-Remote-Write-Version", "0.1.0");
        headers.put(SampleForwarding.ROUTE, route());
        HttpCall call = new HttpCall("POST", to.url(), headers, "", rights, to.http());
        Buffer body = Buffer.buffer(Snappy.compress(pending.element().message()));
        return shared.http
                .send(call, body, to.timeoutMillis(), StoreAnswer::read, Promise.<StoreAnswer>promise())
                .compose(answer -> shared.workers.executeBlocking(() -> answered(answer), false));
    }

    private synchronized boolean answered(StoreAnswer answer) throws IOException {
        if (pending.isEmpty()) {
            return false;
        }
        String words = answer.status() + " " + answer.words();
        if (!answer.isTaken() && !answer.isRefused()) {
            retryLater(words, answer.retryAfterSeconds());
            return false;
        }
        if (failures > 0) {
            LOG.info("{} accepts samples again", Urls.masked(to.url()));
        }
        failures = 0;
        answers++;
        Request request = pending.remove();
        if (answer.isTaken()) {
            shared.sent.add(WriteRequest.samples(request.message()));
        } else if (!answer.isUndone() || !split(request)) {
            shared.lost.add(WriteRequest.samples(request.message()));
            if (now() - warnedAt > WARN_MILLIS) {
                warnedAt = now();
                LOG.warn("{} rejects samples: {}", Urls.masked(to.url()), words);
            }
        }
        return !pending.isEmpty() || endFile();
    }

    /** Puts the halves of a request first, if that is likely to save samples. */
    private boolean split(Request request) {
        boolean isLate = request.lane() == Lane.BACKLOG || request.lane() == Lane.OUT_OF_ORDER;
        List<byte[]> halves = isLate || answers > 2 * SPLITS_MAX ? List.of() : WriteRequest.halves(request.message());
        for (int i = halves.size() - 1; i >= 0; i--) {
            pending.addFirst(new Request(request.lane(), halves.get(i)));
        }
        return !halves.isEmpty();
    }

    private boolean endFile() throws IOException {
        release();
        queue.acknowledge();
        boolean hasMore = queue.hasBacklog();
        if (!hasMore) {
            drainedAt = now();
        }
        return hasMore;
    }

    /** Forgets the requests in memory; their file stays. */
    synchronized void release() {
        pending.clear();
        memory.release(heldBytes);
        heldBytes = 0;
        answers = 0;
    }

    private synchronized void retryLater(String why, long secondsMin) {
        if (failures++ == 0) {
            LOG.warn("{} is unreachable; samples are queued: {}", Urls.masked(to.url()), why);
        }
        retryAt = now() + Math.max(BACKOFF.millis(failures), 1_000 * secondsMin);
        if (answers == 0) {
            release();
        }
    }

    /** Monotonic milliseconds. */
    private static long now() {
        return System.nanoTime() / 1_000_000;
    }
}
