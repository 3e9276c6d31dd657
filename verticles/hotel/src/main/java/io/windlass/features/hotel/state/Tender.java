package io.windlass.features.hotel.state;

import io.windlass.features.hotel.state.Movement.State;
import io.windlass.features.payment.state.PaymentOutcome;
import io.windlass.features.payment.state.PaymentOutcome.Standing;
import io.windlass.features.wallet.orders.TransferOrder;

/**
 * A payment of a {@link Bill}, and the money that has gone back from it. Amounts are totals in minor units, so a refund
 * counts once, whoever makes it.
 *
 * @param standing the newest statement about a card; for an account only {@code returned} counts
 * @param granted the part that belongs to the guest again, whether a refund or a chargeback brings it
 * @param payee the receiver of refunds
 * @param isDue whether the refund of {@link #owed} has yet to be ordered
 * @param isAsked whether an order for a refund or a statement awaits its answer
 */
public record Tender(
        Movement payment, Standing standing, long granted, TransferOrder.Party payee, boolean isDue, boolean isAsked) {
    public static Tender of(Movement payment, long granted, long returned) {
        return new Tender(payment, Standing.NONE.plusReturned(returned), granted, payment.party(), false, false);
    }

    public int number() {
        return payment.number();
    }

    public boolean isOpen() {
        return payment.state() == State.ORDERED || payment.state() == State.PENDING;
    }

    public boolean isMade() {
        return !isOpen() && payment.state() != State.FAILED;
    }

    /** Whether it is a bank debit that has begun and not ended. */
    public boolean isDebiting() {
        return isOpen() && standing.phase() == PaymentOutcome.Phase.DEBITING;
    }

    public boolean isOfChange() {
        return payment.change().fingerprint() != 0;
    }

    public boolean isTest() {
        return isMade() && standing.mode() != PaymentOutcome.Mode.LIVE && payment.isByCard();
    }

    /** The hotel's part; negative if refunds and chargebacks have taken more than was paid. */
    public long kept() {
        return isMade() ? payment.amount() - standing.gone() - owed() : 0;
    }

    /** The granted money that the guest lacks. */
    public long owed() {
        return Math.max(standing.owed(), granted - standing.gone());
    }

    /** The refunds that are made or owed. */
    public long refunded() {
        return standing.returned() + owed();
    }

    /** Whether the wallet or the provider has refused its refund. */
    public boolean isStuck() {
        return owed() > 0 && !isDue && !isAsked;
    }

    public Tender with(Movement other) {
        return new Tender(other, standing, granted, payee, isDue, isAsked);
    }

    /** A copy that owes {@code more} to the guest, and refunds all that it owes to {@code to}. */
    public Tender granting(long more, TransferOrder.Party to) {
        return new Tender(payment, standing, more == 0 ? granted : standing.gone() + owed() + more, to, true, isAsked);
    }

    /** A copy whose refund waits for the desk. */
    public Tender waiting() {
        return new Tender(payment, standing, granted, payee, false, isAsked);
    }

    public Tender revoking(long amount) {
        return new Tender(payment, standing, granted - amount, payee, isDue, isAsked);
    }

    public Tender asked(boolean isForRefund) {
        return new Tender(payment, standing, granted, payee, isDue && !isForRefund, true);
    }

    /** A copy with a newer statement. A refund is due again when a dispute gives its money back. */
    public Tender told(Standing news, boolean isAnswer) {
        long all = Math.max(granted, news.returned() + news.owed());
        boolean wasHeld = news.phase() == PaymentOutcome.Phase.DISPUTED || news.lost() < standing.lost();
        return new Tender(
                payment,
                news,
                all,
                payee,
                (isDue || wasHeld) && (all > news.gone() || news.owed() > 0),
                isAsked && !isAnswer);
    }

    /** Whether the wallet has refused its refund, which the node then repeats. */
    public boolean isRetried() {
        return isStuck() && !payment.isByCard();
    }

    /** Whether the hotel keeps card money of it. */
    public boolean isEarned() {
        return isMade() && payment.isByCard() && granted < payment.amount();
    }

    /** Its payment after a statement about the card. */
    public Movement stated(Standing told, int refusal) {
        boolean isLost = told.lost() > 0 && told.mode() != PaymentOutcome.Mode.VOID;
        Movement made = payment.with(isLost ? State.CHARGED_BACK : State.SUCCEEDED);
        return switch (told.phase()) {
            case OPEN, DEBITING -> payment.with(State.PENDING);
            case DISPUTED -> payment.with(State.DISPUTED);
            case PAID -> made;
            case ENDED ->
                isMade()
                        ? made
                        : payment.refused(refusal == 0 ? payment.progress().refusal() : refusal);
        };
    }
}
