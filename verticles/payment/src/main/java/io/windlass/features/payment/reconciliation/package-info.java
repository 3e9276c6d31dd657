/**
 * Compares the payments with the provider's settlement files and with the wallet, and resolves
 * mismatches.
 */
package io.windlass.features.payment.reconciliation;
