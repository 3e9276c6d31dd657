/**
 * Sagas as format 2 logged them, with a channel message for each step. No new transfer begins this way. These types
 * replay old logs, end the transfers that were open at the upgrade, and are the form in which readers get every Saga.
 *
 * <pre>
 *   source's partition                     destination's
 *     TransferAcross --> TransferReserved ----> CreditTransfer --> CreditDecided
 *     TransferEnded <--- EndTransfer <--------------------------------/
 * </pre>
 */
package io.windlass.features.wallet.legacy;
