/** Payouts to sellers. */
package io.windlass.features.payment.payouts;
