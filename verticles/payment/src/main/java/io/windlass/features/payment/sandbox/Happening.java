package io.windlass.features.payment.sandbox;

import io.windlass.kernel.record.StoredCode;

/** The things that a test can make happen to a payment of the sandbox. */
public enum Happening implements StoredCode {
    /** The buyer pays by a bank debit, which takes two weeks. */
    @Code(1)
    DEBIT_STARTS,
    /** The debit succeeds before its time. */
    @Code(2)
    DEBIT_SUCCEEDS("webhook_lost"),
    /** The debit fails, or a charge that has succeeded. */
    @Code(3)
    CHARGE_FAILS("webhook_lost"),
    /** Further refunds succeed at once. */
    @Code(4)
    REFUNDS_SUCCEED,
    /** Further refunds are refused. */
    @Code(5)
    REFUNDS_FAIL,
    /** Further refunds are pending for a day. */
    @Code(6)
    REFUNDS_WAIT,
    /** Further refunds are made and answered with 500. */
    @Code(7)
    REFUNDS_ERR,
    /** A pending refund succeeds. */
    @Code(8)
    REFUND_SUCCEEDS("refund_id", "webhook_lost"),
    /** A refund fails, before or after its success. */
    @Code(9)
    REFUND_FAILS("refund_id", "webhook_lost"),
    /** Somebody refunds at the provider. */
    @Code(10)
    DASHBOARD_REFUND("amount", "webhook_lost"),
    /** The buyer disputes the charge. */
    @Code(11)
    DISPUTE_OPENS("amount", "fee", "webhook_lost"),
    /** The bank gives the money back. */
    @Code(12)
    DISPUTE_WON("webhook_lost"),
    /** The buyer keeps the money. */
    @Code(13)
    DISPUTE_LOST("webhook_lost"),
    /** The provider takes a fee for the payment. */
    @Code(14)
    FEE("amount"),
    /** The provider pays money of the payment's currency to your bank. */
    @Code(15)
    BANK_PAYOUT("amount");

    private final String members;

    Happening(String... members) {
        this.members = String.join(" ", members);
    }

    /** Whether its request may have an optional member. */
    boolean takes(String member) {
        return members.contains(member);
    }
}
