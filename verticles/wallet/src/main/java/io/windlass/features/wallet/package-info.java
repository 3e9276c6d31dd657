/**
 * The wallet: accounts of one currency each and transfers between them, in double entry.
 *
 * <pre>
 *   api        endpoints and their results
 *   packed     binary and JSON batches
 *   history    statements, past balances, events, audits
 *   orders     transfers that other systems order
 *   holds      holds, captures, and groups with hold legs
 *   runs       single transfers between partitions, packed from end to end
 *   tcc        atomic groups: try, then confirm or cancel
 *   legacy     Sagas as format 2 logged them
 *   saga       a transfer between two partitions
 *   accounts   open, freeze, close, currencies, striping
 *   ids        transaction ids that are unique across partitions
 *   ledger     rows, refusals, and the transfer inside one partition
 *   standing   the kind, state, balances and stripes of an account
 *   money      currencies and amounts
 * </pre>
 *
 * <p>A package imports only those below it. {@code WalletState} joins their state.
 */
package io.windlass.features.wallet;
