/**
 * Payments: buyers pay the orders of sellers at a payment provider, sellers are paid out.
 *
 * <pre>
 *   POST /v1/payments        page of the provider        webhook, or a look-up
 *   REQUIRES_ACTION -------&gt; PROCESSING or UNKNOWN ----&gt; SUCCEEDED
 *        |                        \-- retries ended --&gt; GET /v1/payments/stuck
 *        \--&gt; CANCELLED, FAILED
 * </pre>
 *
 * <p>A retry never charges: a payment has one checkout, which takes money once, and an unknown
 * outcome is looked up. Each step is an order to the wallet, see {@link
 * io.windlass.features.payment.state.Ledger}.
 *
 * <p>All payments of a tenant live in the partition of the accounts with the prefix {@code
 * payments:}. Amounts are counts of minor units.
 *
 * <pre>
 *   api              endpoints
 *   reconciliation   settlement files, mismatches, the audit of the ledger
 *   stripe           requests to Stripe, and its webhooks
 *   sandbox          the built-in provider, and the delivery of webhooks
 *   rules            commands and events of payments, refunds, sellers, payouts and risk checks
 *   state            rows, their answers, and the accounts in the wallet
 * </pre>
 */
package io.windlass.features.payment;
