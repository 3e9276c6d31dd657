package io.windlass.features.wallet.api;

import io.windlass.kernel.field.Glossary;

/** The OpenAPI descriptions of the wallet's request and response fields. */
public final class WalletGlossary {
    public static final Glossary GLOSSARY = Glossary.of("""
                    account_id: The id of the account.
                    accounts: How many accounts have this currency.
                    affinity: Required to open an account whose id has a colon: ids with the same text before it \
                    share a partition if it is true, and spread if it is false. The prefixes hotel and payments \
                    always have affinity.
                    amount: The money that is moved, as a decimal text. Only zeros may follow the decimal places of \
                    the currency.
                    at: The time of the balance.
                    at_position: The position of the newest event that counts.
                    at_time: The time at which the account is shown.
                    attempts: How often the step was tried.
                    available: The money that can be spent: posted, less what is held, plus the \
                    overdraft limit.
                    balance: The posted balance.
                    balance_after: The posted balance after the event.
                    balances: The balances of the accounts that are there.
                    balanced: Whether the balances of each currency add up to nothing.
                    branch: The part of the transfer that the step belongs to.
                    closing: The balance at the end of the whole statement.
                    coordinator_account: The from_account that finds the phases: of a group, that \
                    of its first leg.
                    counterparty: The other account of the transfer.
                    cursor: The next_cursor of the page before.
                    cut: The newest event that counts of each partition.
                    captured: The money that the hold has paid.
                    code: The reason of the refusal; only refused transfers have it.
                    currencies: The currencies, each with its sum.
                    currency: The code of the currency.
                    description: A sentence for people.
                    direction: The kind of transfer that is stopped: those that take money, those \
                    that bring it, or both; all also stops the captures of its holds.
                    data: What has happened.
                    entries: The movements of money, oldest first.
                    estimated: True if money between partitions may count on one side only; otherwise absent.
                    event: The event that made the balance what it is.
                    events: The events, oldest first.
                    edition: The edition of ISO 4217 that the list began with.
                    expires_at: The time when the rest of the hold is free again, if it ends.
                    expires_in: How many seconds the money is kept; 0 is for ever.
                    final: Whether the rest of the hold is free again.
                    force: Books it even if its payer is frozen or falls into debt. It needs the scope operate, \
                    and in a batch a value_date.
                    from_account: The account that the money comes from.
                    from_balance: The posted balance of the source account after the transfer.
                    held: The money that is reserved and cannot be spent.
                    holds: The open holds.
                    hold_id: The id of the hold, which counts for the account whose money it keeps.
                    if_version: The version that the account must have; with another one nothing \
                    changes.
                    in_transit: The sum of the accounts that partitions keep with each other.
                    incoming: The money that is reserved elsewhere and may arrive.
                    kind: A customer's account, one that stands for the world outside, or one of \
                    the house. Of a payment or a row: its business kind.
                    last_error: The reason why the step has to be tried again.
                    last_position: The position of the newest event that changed the account; if it is striped, in \
                    its home partition.
                    leg: The index of a leg in its group, from 0; 0 for a single payment.
                    legs: The transfers and the steps of holds, in their order.
                    metadata: Texts of your own that are kept with it. With the scope operate, a date such as \
                    2026-01-02 under the name date is the default value_date of a transfer.
                    missing: The accounts that are not there, or were not yet.
                    next_cursor: Leads to the next page; null on the last one.
                    opening: The balance at the beginning of the whole statement.
                    name: The English name of the currency.
                    number: How often the list has changed.
                    numeric: The number of the currency in ISO 4217.
                    op: The kind of leg.
                    opened_at: The time when the account was opened.
                    overdraft_limit: The money that may be spent beyond the posted balance.
                    partition: The number of the partition.
                    partitions: The partitions, each with its sums.
                    percent: The share of a leg in the amount of its group.
                    phase: The step of the protocol.
                    position: The position of the event in the log.
                    posted: The balance of all finished transfers.
                    posted_customers: The part of the sum that is on accounts of customers.
                    prefix: The beginning of the ids of the accounts.
                    previous_position: The position of the account's event before it.
                    protocol: The way the transfer took: inside one partition, or by Saga or TC/C.
                    reason: The reason, for those who read the history.
                    reference: A text of your own that finds the payment; several may share it.
                    remaining: The money that the hold still keeps.
                    rest: Gives the leg what the others leave of the amount of the group.
                    reversals: The newest transfers that gave money back.
                    reversed: The part of the amount that was given back.
                    reverses: The id of the transfer that this one gives back.
                    rows: The steps or transfers, oldest first.
                    scale: The number of digits behind the decimal point.
                    state: The state: open, frozen or closed for an account, done or under way for \
                    a step.
                    status: The outcome so far.
                    strategy: The protocol for accounts in different partitions.
                    striped: False opens an external or system account in one partition only. With several \
                    partitions, a later PUT that contradicts the choice gets 409, unless a split has made it; \
                    stripes in the answer shows the state.
                    stripes: The number of partitions that a striped account has a part in.
                    sum: The sum of all posted balances, which is nothing.
                    sums: The balances of the accounts, added up for each currency.
                    text: The movement in the format of hledger.
                    type: The type of the event.
                    time: The time of the event.
                    to_account: The account that the money goes to.
                    to_balance: The posted balance of the destination account after the transfer.
                    to_partition: The partition that is to take the money.
                    total: How many transfers are under way.
                    totals: The sums of each currency over all partitions.
                    transaction_id: The id of the transfer, which counts for each source account; \
                    the same id again gives the first answer.
                    transfer_id: The id of the transfer whose money goes back.
                    transfers: The transfers, decided in this order.
                    value_date: The day on which the transfer counts in the books by value date, if it is not that \
                    of its booking. Setting it needs the scope operate.
                    version: Grows with each change of the account: by one, or by more after a restore.
                    wait: The moment of the answer: when the transfer is decided, or when both \
                    accounts have changed.
                    CurrenciesCurrency.code: The code of the currency.
                    CurrenciesCurrency.status: Whether new accounts can be opened in it.
                    Accounts.accounts: The accounts.
                    AccountExplainEvent.direction: Whether the account pays (debit) or receives (credit).
                    AccountExplainEvent.kind: opening, transfer, capture or reversal.
                    Transfer.amount: The money that was moved; of a group, the total of from_account.
                    Transfer.to_account: The receiver; of a group, that of the first leg of from_account.
                    Transfers.transfers: The movements, a row for each leg.
                    ?at_position: Shows the account as of this position of its partition, or of any partition if it \
                    is striped. A position in the future is refused.
                    ?at_time: Leaves out everything that was booked after this time.
                    ?cut: Shows the state at this cut, which has a position for each partition.
                    ?from_account: The payer, to which the id is scoped; of a group, any payer.
                    ?hold_id: Selects the capture of this hold, if several payments have the id.
                    ?kind: Selects the transfer or the capture, if several payments have the id.
                    ?prefix: The beginning of the ids of the accounts.
                    ?to_account: The receiver. Without it, the node asks all partitions for the transfer of a \
                    striped payer.
                    PUT /v1/accounts/{account_id}: Repeating the request returns the account as it is now, even if \
                    it is closed.
                    POST /v1/accounts/{account_id}/freeze: The event account.frozen has the reason.
                    POST /v1/accounts/{account_id}/close: The stripes of a striped account must add up to zero, and \
                    are frozen while they are added up.
                    POST /v1/accounts/{account_id}/make-customer: It gets 409 with a reason if the account is \
                    striped, or below zero with its holds. Past trial balances keep the old kind; past events show \
                    the new one, except account.opened.
                    GET /v1/accounts: The list goes partition by partition.
                    GET /v1/accounts/{account_id}/balance: With value_date, the members version, position and time \
                    are those of the present.
                    GET /v1/accounts/{account_id}/statement: A group has a row for each leg. A cursor never expires, \
                    and keeps the period of its first page. By value date, the rows of one day are in the order of \
                    their booking.
                    GET /v1/accounts/{account_id}/statement?from: The start of the period.
                    GET /v1/accounts/{account_id}/statement?to: The end of the period.
                    GET /v1/accounts/{account_id}/statement?order: asc, the default, begins with the oldest row.
                    GET /v1/events: The data of transfer.succeeded has transaction_id, from_account, to_account, \
                    amount, currency, leg, reverses, hold_id, description, metadata and value_date. That of \
                    transfer.rejected has the code, and that of transfer.withdrawn the transaction_id and the first \
                    from_account. Between its own events, a hold is reduced by each transfer with its hold_id.
                    GET /v1/events?from: Begins after this cut; now skips all past events.
                    GET /v1/events?types: Event types, separated by commas.
                    GET /v1/events?account_id: Only the events that changed this account. Of a group, a key with a \
                    prefix sees the legs that touch its accounts.
                    GET /v1/audit/journal: Each leg of a group is an entry, or two through %transit across \
                    partitions. In ids, characters other than letters, digits and `._@-` are percent-encoded, and a \
                    description follows the id after a vertical bar. A transfer with a value date has that date, and \
                    its booking time in the tag booked.
                    GET /v1/audit/journal?to: Ends the journal at this cut.
                    GET /v1/audit/trial-balance: It covers the tenant of the key. Each stripe counts as one of the \
                    accounts of its partition.
                    POST /v1/wallet/balance-transfer: An alias of POST /v1/transfers, with which it shares the keys \
                    of Idempotency-Key.
                    POST /v1/transfers: A retry may differ in wait, strategy and the last zeros of amount, but not \
                    in description or metadata. After a 503 the id of a striped payer may be claimed already, so \
                    repeat the same request.
                    GET /v1/transfers: A filter that you send replaces that of the cursor.
                    GET /v1/transfers?account_id: The movements of this account; without status, those that \
                    succeeded.
                    GET /v1/transfers?transaction_id: The transfers with this id, of any payer. It tries each \
                    account, so prefer reference among millions.
                    GET /v1/transfers?from: Only those at this time or later.
                    GET /v1/transfers?to: Only those before this time.
                    GET /v1/transfers?reference: The payments with this reference and their refunds, each with the \
                    sum reversed so far. In JSON, holds has its holds, which count towards limit.
                    POST /v1/transfers/batch: With Idempotency-Key, an item without an id gets `KEY~TAG~N`: TAG is a \
                    hash of the item and N counts equal items, so a retry may change their order. Transfers in \
                    NDJSON need ids of their own. To repeat only the items that got 503, send them in their order \
                    and without the Idempotency-Key.
                    POST /v1/transfers/dated-batch: It shares the keys of Idempotency-Key with POST \
                    /v1/transfers/batch.
                    POST /v1/transfers/{transfer_id}/reverse: Without amount it reverses all that remains; an amount \
                    of null is refused. Some parts in legs may be 0.00. The reversal numbers its own legs from 0, \
                    and begins with the last of the original. To refund a transfer again whose reversal was \
                    reversed, reverse that second reversal.
                    GET /v1/holds?account_id: Only the holds of this payer.
                    POST /v1/holds: The transaction_id becomes the hold_id. After the expiry a capture gets \
                    hold-expired, and the money is available within a second.
                    POST /v1/holds/{hold_id}/capture: Without amount it takes the remainder; an amount of null is \
                    refused. An id captures a hold once, alone or in a group.
                    POST /v1/transfers/group: A retry must have the legs in the same order. Across partitions, the \
                    failed leg of a refusal need not be the first that would fail. A group with holds reads its legs \
                    after the commit, and answers without them if that fails. A leg that gets nothing of a divided \
                    amount cannot be reversed, and the others keep their indexes. A group that captures holds with \
                    different references needs a reference of its own. A capture gets destination-not-found if \
                    neither it nor its hold has a to_account, and currency-mismatch if its amount has more decimal \
                    places than the currency. hold-id-used means that the payer has used that id for a hold, a \
                    transfer or a group.
                    """);

    private WalletGlossary() {}
}
