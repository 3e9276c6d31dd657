package io.windlass.metrics.remote;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.windlass.metrics.tsdb.SampleStores;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the samples that clients, targets and rules add on this node to another store by
 * remote_write, one request after the other, so that the samples of a series arrive in order.
 */
public final class SampleForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(SampleForwarding.class);
    private static final long WAITING_BYTES_MAX = 64 << 20;
    private static final long TURN_MILLIS = 1_000;
    private static final long PAUSE_MILLIS_MAX = 30_000;
    private static final int ANSWER_MILLIS = 30_000;
    private static final int LAST_SECONDS = 5;
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    private static final int DONE_MAX = 299;
    private static final int WORDS_MAX = 200;

    private final Vertx vertx;
    private final RemoteWriteTarget to;
    private final HttpClient client;
    private final ForwardQueue queue = new ForwardQueue(WAITING_BYTES_MAX);
    private final AtomicLong sent = new AtomicLong();
    private final Promise<Void> end = Promise.promise();
    private Optional<ForwardQueue.Request> current = Optional.empty();
    private boolean isBusy;
    private boolean isStopping;
    private long pauseMillis;
    private boolean hasRefused;

    /** Creates the sender without starting it. */
    public SampleForwarding(Vertx vertx, RemoteWriteTarget to) {
        this.vertx = vertx;
        this.to = to;
        this.client =
                vertx.createHttpClient(new HttpClientOptions().setConnectTimeout(ANSWER_MILLIS));
    }

    /** Begins with the samples that come from now on. */
    public void start(SampleStores stores) {
        stores.whenAdded(queue::add);
        vertx.setPeriodic(
                TURN_MILLIS,
                timer -> {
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
                .onFailure(trouble -> later(String.valueOf(trouble.getMessage())));
    }

    private Future<Answer> post(ForwardQueue.Request request) {
        RequestOptions options =
                new RequestOptions()
                        .setMethod(HttpMethod.POST)
                        .setAbsoluteURI(to.url())
                        .setTimeout(ANSWER_MILLIS)
                        .setIdleTimeout(ANSWER_MILLIS)
                        .putHeader("Content-Type", "application/x-protobuf")
                        .putHeader("Content-Encoding", "snappy")
                        .putHeader("X-Prometheus-Remote-Write-Version", "0.1.0")
                        .putHeader("X-Scope-OrgID", Integer.toUnsignedString(request.tenant()));
        if (!to.token().isEmpty()) {
            options.putHeader("Authorization", "Bearer " + to.token());
        }
        return client.request(options)
                .compose(post -> post.send(Buffer.buffer(request.body())))
                .compose(Answer::read)
                .timeout(ANSWER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The response of the remote store. */
    private record Answer(int status, String words) {
        static Future<Answer> read(HttpClientResponse response) {
            return response.body()
                    .map(
                            body -> {
                                int length = Math.min(body.length(), WORDS_MAX);
                                String words = body.getString(0, length).strip();
                                return new Answer(response.statusCode(), words);
                            });
        }
    }

    private void answered(ForwardQueue.Request request, Answer answer) {
        String words = answer.status() + " " + answer.words();
        if (answer.status() == TOO_MANY || answer.status() >= SERVER_ERROR) {
            later(words);
            return;
        }
        boolean isTaken = answer.status() <= DONE_MAX;
        if (isTaken) {
            sent.addAndGet(request.samples());
        } else {
            queue.refused(request);
        }
        synchronized (this) {
            if (!isTaken && !hasRefused) {
                LOG.warn("{} rejects samples: {}", to.url(), words);
            } else if (pauseMillis > 0) {
                LOG.info("{} accepts samples again", to.url());
            }
            hasRefused = !isTaken;
            pauseMillis = 0;
            isBusy = false;
            current = Optional.empty();
        }
        send();
    }

    /** Retries the request with increasing backoff. */
    private synchronized void later(String why) {
        if (pauseMillis == 0) {
            LOG.warn("{} is unreachable; samples are queued: {}", to.url(), why);
        }
        pauseMillis = Math.min(PAUSE_MILLIS_MAX, Math.max(TURN_MILLIS, 2 * pauseMillis));
        vertx.setTimer(pauseMillis, timer -> goOn());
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
            if (pauseMillis > 0) {
                end.tryComplete();
            }
        }
        send();
        return end.future()
                .timeout(LAST_SECONDS, TimeUnit.SECONDS)
                .transform(done -> client.close());
    }
}
