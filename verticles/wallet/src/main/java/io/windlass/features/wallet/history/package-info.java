/**
 * Reads the past from the log: statements, past balances, events, the journal and the trial
 * balance.
 */
package io.windlass.features.wallet.history;
