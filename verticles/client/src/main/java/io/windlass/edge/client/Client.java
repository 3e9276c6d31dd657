package io.windlass.edge.client;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.binary.ClientSide.Named;
import io.windlass.edge.binary.PackedFrame;
import io.windlass.edge.binary.TransferResult;
import io.windlass.edge.client.ClientException.Kind;
import java.util.List;
import java.util.UUID;

/**
 * An asynchronous client of the binary protocol. It is confined to the event loop that called
 * {@link #connect}: all calls and callbacks run there.
 *
 * <p>At most {@link ClientOptions#waitingMax} requests may be pending; further requests fail with
 * {@link Kind#FULL}. For back-pressure, use {@link #isFull} and {@link #drainHandler}.
 *
 * <p>The client reconnects when its connection is lost. If several nodes are configured, it also
 * fails over when a node is silent for a second while requests are pending. All failures are {@link
 * ClientException}s.
 */
public final class Client {
    private final Context context;
    private final Waiting waiting;
    private final Dispatch dispatch;
    private final LeaderLinks singles;
    private final Accounts accounts;
    private final Dialer dialer;
    private boolean isScheduled;
    private boolean isClosed;

    private Client(Vertx vertx, ClientOptions options) {
        this.context = vertx.getOrCreateContext();
        this.waiting = new Waiting(vertx, options);
        this.dispatch = new Dispatch(vertx, waiting, this::schedule);
        this.accounts = new Accounts(dispatch);
        this.dialer = new Dialer(vertx, options, this::schedule);
        this.singles = new LeaderLinks(vertx, waiting, dialer, this::schedule);
    }

    /**
     * Connects to a node; called on an event loop.
     *
     * @throws IllegalStateException if it is called elsewhere
     */
    public static Future<Client> connect(Vertx vertx, ClientOptions options) {
        if (!Context.isOnEventLoopThread()) {
            throw new IllegalStateException("Client.connect must be called on an event loop");
        }
        Client client = new Client(vertx, options);
        return client.dialer.connect().map(client);
    }

    /** Resolves {@code ids} to accounts, in the same order. Each is cached until a {@link #transfer} of it ends with
     * {@code unknown-handle}. */
    public Future<List<Account>> accounts(List<String> ids) {
        return isClosed ? Future.failedFuture(closed()) : accounts.named(ids);
    }

    /**
     * Transfers money. A business refusal is a result, not a failure. If the transfer is pending,
     * the connection is lost or the node is temporarily unavailable, the client retries with the
     * same id and backoff. At the deadline it fails with {@link Kind#OUTCOME_UNKNOWN} or {@link
     * Kind#NOT_EXECUTED}.
     *
     * @param id the transaction id, chosen by the caller
     * @param amount a positive amount in minor units of the currency of {@code from}
     */
    public Future<TransferResult> transfer(UUID id, Account from, Account to, long amount) {
        if (isClosed) {
            return Future.failedFuture(closed());
        }
        Single single = new Single(accounts, id, from, to, amount);
        if (!waiting.add(single)) {
            return Future.failedFuture(new ClientException(Kind.FULL, "too many pending requests"));
        }
        singles.add(single);
        return single.promise().future();
    }

    /**
     * Calls an endpoint, without retries.
     *
     * @param endpoint its number
     * @param request one object with the fields of path, query and body
     */
    public Future<CallAnswer> call(int endpoint, JsonObject request) {
        if (isClosed) {
            return Future.failedFuture(closed());
        }
        CallTask task = new CallTask(dispatch, endpoint, request.toBuffer());
        dispatch.add(task);
        return task.promise().future();
    }

    /**
     * Calls an endpoint that is safe to repeat, such as one with a {@code transaction_id}, until
     * its answer is final. At the deadline it fails with {@link Kind#OUTCOME_UNKNOWN}.
     */
    public Future<CallAnswer> callUntilDecided(int endpoint, JsonObject request) {
        if (isClosed) {
            return Future.failedFuture(closed());
        }
        RepeatedCall task = new RepeatedCall(dispatch, endpoint, request.toBuffer());
        dispatch.add(task);
        return task.promise().future();
    }

    /** The handle of a leaderboard for a {@link io.windlass.edge.binary.ScoreFrame}. */
    public Future<Long> leaderboard(String id) {
        if (isClosed) {
            return Future.failedFuture(closed());
        }
        HandleTask question = new HandleTask(dispatch, Named.LEADERBOARDS, List.of(id));
        dispatch.add(question);
        return question.promise().future().map(handles -> handles.get(0).value());
    }

    /**
     * Sends a frame of commands without retries, and takes ownership of it. A caller that gets no
     * results may send the same commands again in a new frame.
     *
     * @throws IllegalArgumentException if the frame is empty
     */
    public void send(PackedFrame frame, BatchHandler handler) {
        if (frame.count() == 0) {
            throw new IllegalArgumentException("a frame without commands");
        }
        BatchTask task = new BatchTask(dispatch, frame, handler);
        if (isClosed) {
            task.fail(closed());
        } else {
            dispatch.add(task);
        }
    }

    /** Whether the limit of pending requests is reached. */
    public boolean isFull() {
        return waiting.isFull();
    }

    /**
     * Sets the handler that runs after a {@link Kind#FULL} failure, once pending requests have
     * dropped to half the limit.
     */
    public Client drainHandler(Handler<Void> handler) {
        waiting.onDrained(() -> context.runOnContext(handler));
        return this;
    }

    /** Closes the connection and fails all pending requests. */
    public Future<Void> close() {
        isClosed = true;
        Future<Void> closed = dialer.close();
        waiting.endAll("the client was closed");
        return closed;
    }

    /**
     * Schedules a flush for the end of this event loop turn, so that the turn's requests are
     * batched.
     */
    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            context.runOnContext(nothing -> flush());
        }
    }

    private void flush() {
        isScheduled = false;
        waiting.endTurn();
        singles.flush(dialer.link().filter(dispatch::flush));
    }

    private static ClientException closed() {
        return new ClientException(Kind.NOT_EXECUTED, "the client is closed");
    }
}
