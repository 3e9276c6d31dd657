/**
 * The rows of accounts, and the transfer inside one partition. Start with {@code Transfer}.
 *
 * <pre>
 *   accounts         handle                       what transfers read and change of an account
 *   account-details  handle                       the rest of it
 *   account-names    hash of (tenant, id)         handle
 *   transaction-ids  source account, id           where its one outcome is logged
 *   reversals-given  account, id                  reversed amounts, in the paying partition
 *   reversals-taken  account, id                  reversed amounts, in the receiving partition
 *   currencies       number                       code, digits, name
 *   stripes          hash of (tenant, id)         marks the part of a striped account
 *   stripe-handles   handle of the home stripe    handle here
 *   closing-accounts hash of (tenant, id)         the stripes that have reported their balances
 *   currency-registry                             edition and number of the newest change
 *
 *   OPEN --freeze--> FROZEN_DEBIT | FROZEN_CREDIT | FROZEN --unfreeze--> OPEN
 *   OPEN --close, when empty--> CLOSED, for ever
 * </pre>
 *
 * <p>Every event records the account's previous event and its new balances. Every 64th, 4,096th and
 * 262,144th event also has a skip link to the previous event of that level, so history is read by
 * walking back from the row. Amounts are signed 64-bit counts of minor units; no rule lets a sum
 * that clients see leave that range.
 *
 * <p>The body hash of a transfer is computed from the accounts' name hashes rather than their ids.
 * This avoids allocation, and also works for commands that name accounts by handle.
 */
package io.windlass.features.wallet.ledger;
