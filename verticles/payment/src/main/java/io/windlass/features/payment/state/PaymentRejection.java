package io.windlass.features.payment.state;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.endpoint.Preconditions;
import java.util.List;

/** Reasons to refuse, in order of precedence. */
public enum PaymentRejection implements Rejection {
    SELLER_NOT_FOUND(1_701, 404, Retry.NEVER, "There is no seller with this id"),
    PAYMENT_NOT_FOUND(1_702, 404, Retry.NEVER, "There is no payment with this id"),
    ORDER_NOT_FOUND(1_703, 404, Retry.NEVER, "There is no such order"),
    PAYOUT_NOT_FOUND(1_704, 404, Retry.NEVER, "There is no payout with this id"),
    CHECKOUT_NOT_FOUND(1_705, 404, Retry.NEVER, "There is no such page"),
    MISMATCH_NOT_FOUND(1_706, 404, Retry.NEVER, "There is no such mismatch"),
    RECONCILIATION_NOT_FOUND(1_707, 404, Retry.NEVER, "There is no such reconciliation"),
    INVALID_SIGNATURE(1_708, 403, Retry.NEVER, "The webhook signature is invalid"),
    SELLER_EXISTS_DIFFERENT(1_709, 409, Retry.NEVER, "The seller already exists with a different currency"),
    PAYMENT_EXISTS_DIFFERENT(1_710, 409, Retry.NEVER, "The id belongs to another payment"),
    REFUND_EXISTS_DIFFERENT(1_711, 409, Retry.NEVER, "The id belongs to another refund"),
    PAYOUT_EXISTS_DIFFERENT(1_712, 409, Retry.NEVER, "The id belongs to another payout"),
    ORDER_IN_PAYMENT(1_713, 409, Retry.NEVER, "Another payment of the order is open or paid"),
    CURRENCY_MISMATCH(1_714, 422, Retry.NEVER, "The currency differs from that of the seller"),
    PAYMENT_NOT_PAID(1_715, 422, Retry.LATER, "The buyer has not paid"),
    PAYMENT_NOT_OPEN(1_716, 422, Retry.NEVER, "The payment is already final or is being charged"),
    REFUND_TOO_LARGE(1_717, 422, Retry.NEW_ID, "The refund exceeds the refundable amount of the order"),
    INSUFFICIENT_BALANCE(1_718, 422, Retry.LATER, "The payout exceeds the payable balance"),
    SELLER_FULL(1_719, 422, Retry.LATER, "The seller's balance is at its limit: make a payout"),
    AMOUNT_TOO_LARGE(1_720, 422, Retry.NEVER, "The amount is too large for a payment"),
    RISK_REJECTED(1_721, 422, Retry.NEVER, "A risk rule rejects the payment"),
    PAYMENT_IN_REVIEW(1_722, 409, Retry.LATER, "The risk service has not approved the payment yet"),
    REFUND_NOT_FOUND(1_723, 404, Retry.NEVER, "There is no refund with this id"),
    MISMATCH_OUTDATED(1_724, 409, Retry.NEVER, "The account was corrected since: reconcile again"),
    DAY_TOO_LARGE(1_725, 422, Retry.NEVER, "The day has over 100,000 entries, too many for a file"),
    NO_PROVIDER(1_726, 409, Retry.NEVER, "There is no payment provider"),
    PROVIDER_NOT_LIVE(1_734, 409, Retry.NEVER, "The tenant has gone live, so test money buys nothing"),
    SANDBOX_OFF(1_727, 409, Retry.NEVER, "The sandbox is not the payment provider"),
    PAYMENT_DISPUTED(1_728, 422, Retry.LATER, "A dispute has taken the money of this refund"),
    SELLER_HAS_NO_ACCOUNT(
            1_729, 422, Retry.NEVER, "The seller has no stripe_account: set one, or pay by hand and send manual"),
    DISPUTE_NOT_FOUND(1_730, 404, Retry.NEVER, "There is no dispute with this id"),
    SIMULATION_IMPOSSIBLE(1_731, 409, Retry.NEVER, "This cannot happen to the payment now"),
    SELLER_CLOSED(1_732, 422, Retry.NEVER, "The seller is closed and takes no new payments"),
    ENTRY_NOT_FOUND(1_733, 404, Retry.NEVER, "There is no entry of the provider with this id"),
    CLAIM_UNASSIGNED(
            1_735, 422, Retry.LATER, "A refund or dispute at the provider holds this money: assign it to an order"),
    ENTRY_NOT_OPEN(1_736, 409, Retry.NEVER, "The entry is matched, or was assigned differently"),
    SHARE_TOO_LARGE(1_738, 422, Retry.NEVER, "The share exceeds the claim, or the rest of the order"),
    ENTRY_NOT_ASSIGNABLE(1_739, 422, Retry.NEVER, "The order has too little left, or is of another provider or mode"),
    REFUND_OF_TEST_MONEY(1_741, 422, Retry.NEVER, "A live tenant cannot refund test money to an account"),
    ENTRY_OPEN(1_742, 409, Retry.LATER, "The entry is open: assign it with POST /v1/psp/entries/assign"),
    AMOUNT_TOO_SMALL(1_745, 422, Retry.NEVER, "The amount is below the provider's minimum charge"),
    MOVE_BLOCKED(1_746, 409, Retry.LATER, "A refund or payout is unconfirmed at the old account: set its key again"),
    ENTRY_OF_OTHER_TENANT(1_747, 409, Retry.LATER, "Another tenant of the account has booked the entry"),
    ENTRY_OF_THIS_TENANT(1_748, 422, Retry.NEVER, "The entry names a payment or payout of this tenant"),
    PAYOUT_SENT(1_755, 409, Retry.NEVER, "The payout is paid, or its transfer may have reached the provider"),
    DEBT_NOT_WAIVABLE(1_756, 422, Retry.NEVER, "No seller is entitled to this money: refund or settle the debt"),
    DEBT_DIFFERENT(1_757, 409, Retry.NEVER, "The debt has another amount or kind"),
    ENTRY_WITHOUT_MONEY(
            1_758, 422, Retry.NEVER, "The entry has no money to assign: adjust by a transfer, and accept it");

    private final Terms terms;

    PaymentRejection(int number, int status, Retry retry, String title) {
        this.terms = new Terms(number, status, retry, title);
    }

    @Override
    public Terms terms() {
        return terms;
    }

    /** These rejections, and that of a conditional write. */
    public static List<Rejection> all() {
        return Preconditions.withRefusal(values());
    }
}
