package io.windlass.features.wallet.api;

import io.windlass.kernel.field.Glossary;

/** The OpenAPI descriptions of the wallet's request and response fields. */
public final class WalletGlossary {
    public static final Glossary GLOSSARY = Glossary.of("""
                    account_id: The id of the account.
                    accounts: How many accounts have this currency.
                    affinity: Required to open an account whose id has a colon: ids with the \
                    same text before it share a partition if it is true, and spread if it is false.
                    amount: The money that is moved, as a decimal text.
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
                    force: Books it even if its payer is frozen or falls into debt. It needs the scope operate.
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
                    last_position: The position of the newest event that changed the account.
                    leg: The index of a leg in its group, from 0; 0 for a single payment.
                    legs: The transfers and the steps of holds, in their order.
                    metadata: Texts of your own that are kept with it.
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
                    striped: False opens an external or system account in one partition only.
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
                    """);

    private WalletGlossary() {}
}
