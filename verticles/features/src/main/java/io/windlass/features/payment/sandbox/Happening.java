package io.windlass.features.payment.sandbox;

import io.windlass.kernel.record.StoredCode;

/** The things that a test can make happen to a payment of the sandbox. */
public enum Happening implements StoredCode {
    /** The buyer pays by a bank debit, which takes two weeks. */
    DEBIT_STARTS(1),
    /** The debit succeeds before its time. */
    DEBIT_SUCCEEDS(2, "webhook_lost"),
    /** The debit fails, or a charge that has succeeded. */
    CHARGE_FAILS(3, "webhook_lost"),
    /** Further refunds succeed at once. */
    REFUNDS_SUCCEED(4),
    /** Further refunds are refused. */
    REFUNDS_FAIL(5),
    /** Further refunds are pending for a day. */
    REFUNDS_WAIT(6),
    /** Further refunds are made and answered with 500. */
    REFUNDS_ERR(7),
    /** A pending refund succeeds. */
    REFUND_SUCCEEDS(8, "refund_id", "webhook_lost"),
    /** A refund fails, before or after its success. */
    REFUND_FAILS(9, "refund_id", "webhook_lost"),
    /** Somebody refunds at the provider. */
    DASHBOARD_REFUND(10, "amount", "webhook_lost"),
    /** The buyer disputes the charge. */
    DISPUTE_OPENS(11, "amount", "fee", "webhook_lost"),
    /** The bank gives the money back. */
    DISPUTE_WON(12, "webhook_lost"),
    /** The buyer keeps the money. */
    DISPUTE_LOST(13, "webhook_lost"),
    /** The provider takes a fee for the payment. */
    FEE(14, "amount"),
    /** The provider pays money of the payment's currency to your bank. */
    BANK_PAYOUT(15, "amount");

    private final int code;
    private final String members;

    Happening(int code, String... members) {
        this.code = code;
        this.members = String.join(" ", members);
    }

    /** Whether its request may have an optional member. */
    boolean takes(String member) {
        return members.contains(member);
    }

    @Override
    public int code() {
        return code;
    }
}
