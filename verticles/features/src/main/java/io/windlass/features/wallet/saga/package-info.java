/**
 * A transfer between two partitions. The source reserves the amount, and settles or releases it
 * when the destination has decided.
 *
 * <pre>
 *   source's partition                     destination's
 *     TransferAcross --> TransferReserved ----> CreditTransfer --> CreditDecided
 *     TransferEnded <--- EndTransfer <--------------------------------/
 * </pre>
 */
package io.windlass.features.wallet.saga;
