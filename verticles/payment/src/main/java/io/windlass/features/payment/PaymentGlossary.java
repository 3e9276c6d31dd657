package io.windlass.features.payment;

import io.windlass.kernel.field.Glossary;

/** The details of the routes of payments. */
final class PaymentGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    PUT /v1/sellers/{seller_id}: It needs name and currency. Other members keep their values if you \
                    omit them, and null clears them.
                    POST /v1/sellers/{seller_id}/end-debt: The amount is that of the posted balance, since a hold is \
                    no debt; another amount gets debt-different. The seller's waiting payouts stop.
                    POST /v1/sellers/{seller_id}/terms: Upgrading says which sellers need the older terms.
                    POST /v1/sellers/{seller_id}/schedule: An order that is delayed already keeps its payable_at \
                    when the schedule changes.
                    POST /v1/psp/opening-balance: It is the balance before the oldest entry of GET /v1/psp/entries.
                    POST /v1/payouts: A manual payout takes live money at a Stripe account that you have left, if \
                    the present account lacks the amount. A payout to Stripe fails at once if the currency or the \
                    payout schedule of your account keeps the funds away; last_result says so.
                    POST /v1/payouts/{payout_id}/cancel: Once its request may have reached Stripe, it gets \
                    payout-sent.
                    PUT /v1/risk/rules: The case of blocked buyers is ignored.
                    POST /v1/payments: All orders but one may be free. The URLs may open an app, as myapp://paid \
                    does. A different request with the same id gets 409, or 422 if it reuses an Idempotency-Key.
                    GET /v1/payments/{payment_id}: attempts has the last 20 results. A refund in the provider's \
                    dashboard or a dispute pays what is owed to the buyer first.
                    GET /v1/payments/stuck: Follow next_cursor after an empty page too.
                    POST /v1/payments/{payment_id}/end-debt: A resolution for another kind of debt gets \
                    debt-different. A late charge, and the refund of a changed or cancelled stay, cannot be waived. \
                    Settled money goes to payments:differences:CODE, and an accepted loss to \
                    payments:unallocated:CODE.
                    POST /v1/payments/{payment_id}/refunds: The key needs a grant for to_account. An account that is \
                    unknown, closed, frozen or of another currency gets 422.
                    GET /v1/disputes/{dispute_id}: INQUIRY and CLOSED move no money. At Stripe, the money of a \
                    dispute is the sum of its entries, so a LOST one may return a part. You bear any excess over the \
                    orders.
                    GET /v1/psp/entries: Fees, top-ups and reserves are MATCHED, and so is a charge that the node \
                    did not make, which goes to payments:income:CODE. The money of an OPEN entry is in \
                    payments:unallocated:CODE, unless tenants share the account.
                    POST /v1/reconciliations: The node detects the separator and the encoding. An unclear file gets \
                    unreadable-file with the row and the cause. An interrupted upload may stay in the list, with the \
                    stage provider and only some of its mismatches.
                    POST /v1/reconciliations?date: The day of the file; today by default.
                    POST /v1/reconciliations?psp: sandbox or stripe; by default the current provider.
                    POST /v1/reconciliations/run: At Stripe, a run first reads its day and the last two days again, \
                    and fails if Stripe cannot be read for an hour. A difference of the balance counts only if it is \
                    still there after ten seconds, or five minutes in a nightly run. If Stripe does not tell the \
                    balance for an hour, the run has the mismatch unreadable, with the cause in theirs.
                    POST /v1/reconciliations/{reconciliation_id}/mismatches/{mismatch_id}/resolve: A difference is \
                    booked once. If you have accepted one by mistake, resolve it again with correct.
                    GET /sandbox/settlements?errors: With true, the file has mistakes to practise on.
                    """);

    private PaymentGlossary() {}
}
