/**
 * The rows of payments, refunds, sellers and payouts, with the answers that show them, and the
 * orders that book them in the wallet.
 */
package io.windlass.features.payment.state;
