package io.windlass.edge.client;

import io.vertx.core.Promise;
import io.windlass.edge.binary.TransferFrame;
import io.windlass.edge.binary.TransferResult;
import java.util.UUID;

/** A pending transfer and its retry state. */
final class Single extends Pending {
    private final Accounts accounts;
    private final UUID id;
    private final Account from;
    private final Account to;
    private final long amount;
    private final Promise<TransferResult> promise = Promise.promise();
    private int attempts;
    private boolean isInFlight;
    private boolean mayBeDone;

    Single(Accounts accounts, UUID id, Account from, Account to, long amount) {
        this.accounts = accounts;
        this.id = id;
        this.from = from;
        this.to = to;
        this.amount = amount;
    }

    /** The handle of the paying account. */
    long source() {
        return from.handle();
    }

    Promise<TransferResult> promise() {
        return promise;
    }

    void complete(TransferResult result) {
        if (result.code() == Codes.UNKNOWN_HANDLE) {
            accounts.forget(from);
            accounts.forget(to);
        }
        promise.tryComplete(result);
    }

    /** Appends the transfer to a frame that is about to be sent. */
    void write(TransferFrame frame) {
        isInFlight = true;
        attempts++;
        frame.add(
                id.getMostSignificantBits(),
                id.getLeastSignificantBits(),
                from.handle(),
                to.handle(),
                amount,
                from.currency());
    }

    /** Records a failed attempt; {@code mayBe} is true if it may have been executed. */
    void missed(boolean mayBe) {
        isInFlight = false;
        mayBeDone |= mayBe;
    }

    boolean mayBeDone() {
        return mayBeDone;
    }

    /** The number of attempts. */
    int attempts() {
        return attempts;
    }

    @Override
    void end(String why) {
        ClientException.Kind kind =
                isInFlight || mayBeDone ? ClientException.Kind.OUTCOME_UNKNOWN : ClientException.Kind.NOT_EXECUTED;
        promise.tryFail(new ClientException(kind, "transfer " + id + ": " + why));
    }
}
