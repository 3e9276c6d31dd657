package io.windlass.edge.client;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.binary.TransferResult;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A blocking, thread-safe client. It must not be called on a Vert.x event loop. Concurrent requests
 * are sent together.
 *
 * <p>Each method ends within {@link ClientOptions#waitBudget}. It throws a {@link ClientException}
 * if there is no answer, and a {@link RefusedException} if the node refuses; a payment that the
 * rules refuse is a result.
 */
public final class Windlass implements AutoCloseable {
    private static final int OPEN_ACCOUNT = 101;
    private static final int READ_BALANCE = 103;
    private static final int TRANSFER = 112;
    private static final int REVERSE = 118;
    private static final int PLACE_HOLD = 131;
    private static final int CAPTURE = 133;
    private static final int VOID_HOLD = 134;
    private static final int GROUP = 136;
    private static final int READ_STATEMENT = 143;
    private static final int OPEN_LEADERBOARD = 201;
    private static final int REPORT_SCORE = 202;
    private static final int READ_TOP = 204;
    private static final int READ_RANK = 205;
    private static final Memo NO_MEMO = new Memo("");

    private final Vertx vertx;
    private final Context loop;
    private final Client client;

    /**
     * The balance of an account.
     *
     * @param currency the code of its currency
     * @param posted the sum of all transfers
     * @param available what can be spent
     */
    public record Balance(String currency, BigDecimal posted, BigDecimal available) {}

    /**
     * A user on a leaderboard.
     *
     * @param rank from 1
     */
    public record Ranked(long rank, String user, long score) {}

    private Windlass(Vertx vertx, Context loop, Client client) {
        this.vertx = vertx;
        this.loop = loop;
        this.client = client;
    }

    /** Connects to a node that requires no API key. */
    public static Windlass connect(String host, int port) {
        return connect(ClientOptions.at(host, port));
    }

    /**
     * Connects to a node, retrying while it starts.
     *
     * @throws ClientException if no node can be reached within the wait budget
     */
    public static Windlass connect(ClientOptions options) {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        Context loop = vertx.getOrCreateContext();
        try {
            long end = System.nanoTime() + options.waitBudget().toNanos();
            Client client = await(loop, () -> attempt(vertx, options, end, 1));
            return new Windlass(vertx, loop, client);
        } catch (RuntimeException failure) {
            vertx.close().toCompletionStage().toCompletableFuture().join();
            throw failure;
        }
    }

    private static Future<Client> attempt(Vertx vertx, ClientOptions options, long endNanos, int attempt) {
        return Client.connect(vertx, options).recover(why -> {
            long pause = Dispatch.pauseMillis(attempt);
            if (System.nanoTime() + pause * 1_000_000 > endNanos) {
                return Future.failedFuture(why);
            }
            Promise<Void> paused = Promise.promise();
            vertx.setTimer(pause, timer -> paused.complete());
            return paused.future().compose(next -> attempt(vertx, options, endNanos, attempt + 1));
        });
    }

    /** Opens a customer account. Succeeds if an identical account already exists. */
    public void openAccount(String id, String currency) {
        openAccount(id, currency, "customer");
    }

    /**
     * Opens an account of the given {@code kind}: {@code customer}, {@code external} or {@code
     * system}.
     */
    public void openAccount(String id, String currency, String kind) {
        openAccount(id, currency, kind, id.contains(":"));
    }

    /** Also says whether ids with the same text before a colon share a partition, or spread. */
    public void openAccount(String id, String currency, String kind, boolean affinity) {
        ask(
                OPEN_ACCOUNT,
                new JsonObject()
                        .put("account_id", id)
                        .put("currency", currency)
                        .put("kind", kind)
                        .put("affinity", affinity));
    }

    /** Reads the balance of an account, with every transfer that was answered before. */
    public Balance balance(String account) {
        JsonObject balance = ask(READ_BALANCE, JsonObject.of("account_id", account, "consistency", "strong"));
        return new Balance(
                balance.getString("currency"),
                new BigDecimal(balance.getString("posted")),
                new BigDecimal(balance.getString("available")));
    }

    /** Moves an amount such as 4.50. Repeating the call with the same {@code id} does not move it again. */
    public WalletResult transfer(String id, String from, String to, BigDecimal amount, String currency) {
        return transfer(id, from, to, amount, currency, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult transfer(String id, String from, String to, BigDecimal amount, String currency, Memo memo) {
        return decide(
                TRANSFER, Leg.transfer(from, to, amount, currency).with(memo).request(id));
    }

    /**
     * The packed form of {@link #transfer}, for the highest rates. It looks the accounts up first, and throws
     * {@link ClientException.Kind#UNKNOWN_NAME} if one is missing.
     *
     * @param id the transfer's id, unique per source account
     * @param amount in the smallest unit of the currency, above 0
     * @return whether it succeeded, or why not
     */
    public TransferResult pay(UUID id, String from, String to, long amount) {
        Function<Client, Future<TransferResult>> attempt = one ->
                one.accounts(List.of(from, to)).compose(both -> one.transfer(id, both.get(0), both.get(1), amount));
        TransferResult result = on(attempt);
        return result.code() == Codes.UNKNOWN_HANDLE ? on(attempt) : result;
    }

    /** Reserves money for {@code to}; a {@code lifetime} of zero never ends. */
    public WalletResult hold(
            String holdId, String from, String to, BigDecimal amount, String currency, Duration lifetime) {
        return hold(holdId, from, to, amount, currency, lifetime, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult hold(
            String holdId, String from, String to, BigDecimal amount, String currency, Duration lifetime, Memo memo) {
        JsonObject request = Leg.hold(holdId, from, to, amount, currency, lifetime)
                .with(memo)
                .request(holdId);
        request.remove("hold_id");
        return decide(PLACE_HOLD, request);
    }

    /** Pays all that is left of a hold of {@code from}. */
    public WalletResult capture(String id, String holdId, String from) {
        return capture(id, holdId, from, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult capture(String id, String holdId, String from, Memo memo) {
        return decide(CAPTURE, Leg.capture(holdId, from).with(memo).request(id));
    }

    /** Pays an amount from a hold of {@code from}; {@code isFinal} releases the rest. */
    public WalletResult capture(String id, String holdId, String from, BigDecimal amount, boolean isFinal) {
        return capture(id, holdId, from, amount, isFinal, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult capture(String id, String holdId, String from, BigDecimal amount, boolean isFinal, Memo memo) {
        return decide(
                CAPTURE, Leg.capture(holdId, from, amount, isFinal).with(memo).request(id));
    }

    /** Releases what is left of a hold of {@code from}. */
    public WalletResult voidHold(String id, String holdId, String from) {
        return decide(VOID_HOLD, Leg.voidHold(holdId, from).request(id));
    }

    /** Makes 2 to 64 legs, or none. */
    public WalletResult group(String id, List<Leg> legs) {
        return group(id, legs, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult group(String id, List<Leg> legs, Memo memo) {
        return decide(GROUP, groupOf(id, legs, memo));
    }

    /** The same for legs that divide an amount. */
    public WalletResult group(String id, BigDecimal amount, List<Leg> legs, Memo memo) {
        return decide(GROUP, groupOf(id, legs, memo).put("amount", Leg.text(amount)));
    }

    private static JsonObject groupOf(String id, List<Leg> legs, Memo memo) {
        JsonArray all = new JsonArray(legs.stream().map(Leg::json).toList());
        return memo.addTo(JsonObject.of("transaction_id", id, "legs", all));
    }

    /**
     * Gives back what is left of the transfer, capture or group {@code original} that {@code from}
     * has paid.
     */
    public WalletResult reverse(String id, String original, String from) {
        return reverse(id, original, from, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult reverse(String id, String original, String from, Memo memo) {
        return decide(REVERSE, memo.addTo(reversal(id, original, from)));
    }

    /** Gives back an amount of a transfer or a capture. */
    public WalletResult reverse(String id, String original, String from, BigDecimal amount) {
        return reverse(id, original, from, amount, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult reverse(String id, String original, String from, BigDecimal amount, Memo memo) {
        return decide(REVERSE, memo.addTo(reversal(id, original, from)).put("amount", Leg.text(amount)));
    }

    /** Gives back an amount of the leg of a group with the index {@code leg}. */
    public WalletResult reverse(String id, String original, String from, int leg, BigDecimal amount) {
        return reverse(id, original, from, leg, amount, NO_MEMO);
    }

    /** The same with a description and metadata. */
    public WalletResult reverse(String id, String original, String from, int leg, BigDecimal amount, Memo memo) {
        return decide(
                REVERSE,
                memo.addTo(reversal(id, original, from)).put("leg", leg).put("amount", Leg.text(amount)));
    }

    private static JsonObject reversal(String id, String original, String from) {
        return JsonObject.of("transaction_id", id, "transfer_id", original, "from_account", from);
    }

    /** Reads the first page of an account's statement. */
    public StatementPage statement(String account) {
        return StatementPage.of(ask(READ_STATEMENT, JsonObject.of("account_id", account, "consistency", "strong")));
    }

    /** Reads the page that a {@link StatementPage#nextCursor} leads to. */
    public StatementPage statement(String account, String cursor) {
        return StatementPage.of(
                ask(READ_STATEMENT, JsonObject.of("account_id", account, "cursor", cursor, "consistency", "strong")));
    }

    /** A refusal by a rule of the wallet has the status 409 or 422, and is a result. */
    private WalletResult decide(int endpoint, JsonObject request) {
        CallAnswer answer = on(one -> one.callUntilDecided(endpoint, request));
        if (answer.status() >= 300 && answer.status() != 409 && answer.status() != 422) {
            throw new RefusedException(answer);
        }
        JsonObject body = answer.json();
        return new WalletResult(answer.status() < 300 ? "" : body.getString("code"), body);
    }

    /** Opens a leaderboard that sums reported scores. Succeeds if it already exists. */
    public void openLeaderboard(String id) {
        ask(OPEN_LEADERBOARD, new JsonObject().put("id", id));
    }

    /**
     * Changes the score of a user.
     *
     * @param event the id of the change, which is applied once per user
     * @return the new score
     */
    public long addScore(String leaderboard, String user, long change, String event) {
        return ask(
                        REPORT_SCORE,
                        new JsonObject()
                                .put("id", leaderboard)
                                .put("user", user)
                                .put("delta", change)
                                .put("event_id", event))
                .getLong("score");
    }

    /** Reads the top {@code count} users of a leaderboard, at most 1,000. */
    public List<Ranked> top(String leaderboard, int count) {
        JsonObject top = ask(READ_TOP, new JsonObject().put("id", leaderboard).put("limit", count));
        return top.getJsonArray("entries").stream()
                .map(one -> ranked((JsonObject) one))
                .toList();
    }

    /** Reads the rank of a user. */
    public Ranked rank(String leaderboard, String user) {
        return ranked(ask(READ_RANK, new JsonObject().put("id", leaderboard).put("user", user)));
    }

    private static Ranked ranked(JsonObject entry) {
        return new Ranked(entry.getLong("rank"), entry.getString("user"), entry.getLong("score"));
    }

    /** Calls any endpoint, see {@link Client#call}. A refusal is returned, not thrown. */
    public CallAnswer call(int endpoint, JsonObject request) {
        return on(one -> one.call(endpoint, request));
    }

    /** Closes the connection and stops the client's threads. */
    @Override
    public void close() {
        try {
            on(Client::close);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private JsonObject ask(int endpoint, JsonObject request) {
        CallAnswer answer = call(endpoint, request);
        if (answer.status() >= 300) {
            throw new RefusedException(answer);
        }
        return answer.json();
    }

    private <T> T on(Function<Client, Future<T>> action) {
        return await(loop, () -> action.apply(client));
    }

    private static <T> T await(Context loop, Supplier<Future<T>> action) {
        if (Context.isOnEventLoopThread()) {
            throw new IllegalStateException("an event loop cannot wait: use Client there");
        }
        Promise<T> promise = Promise.promise();
        loop.runOnContext(turn -> {
            try {
                action.get().onComplete(promise);
            } catch (RuntimeException failure) {
                promise.fail(failure);
            }
        });
        try {
            return promise.future().toCompletionStage().toCompletableFuture().join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof ClientException known) {
                throw new ClientException(known);
            }
            throw failure;
        }
    }
}
