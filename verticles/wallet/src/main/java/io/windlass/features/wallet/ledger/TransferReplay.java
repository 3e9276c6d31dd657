package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.EncodedEvents;
import io.windlass.kernel.table.RowBatch;
import io.windlass.kernel.table.Rows;

/**
 * Applies logged transfers on a follower and in a replay, in the same stages as {@link StagedTransfers}. The events
 * have the new balances, so no rule runs. Only a split moves the rows of accounts, and its event has its own frame.
 */
public final class TransferReplay {
    private static final int VERSION = 1;
    private static final int OTHER = -1;
    private static final int[] POSTED_WORDS = {AccountRow.POSTED, AccountRow.VERSION, AccountRow.LAST_SEQUENCE};

    /** The rows have the names, so the texts of an event need not be hashed. */
    private static final AccountId UNREAD = new AccountId("", new Id128(0, 0));

    private final Wallets state;
    private final TransferArrays transfers;
    private final RowBatch accounts;
    private final long[] posted = new long[POSTED_WORDS.length];

    /** The place of each event among the transfers, or {@link #OTHER}. */
    private final int[] places = new int[TransferArrays.CAPACITY];

    TransferReplay(Wallets state, Rows<AccountRow> accounts, TransferArrays transfers) {
        this.accounts = accounts.batch(2 * TransferArrays.CAPACITY);
        this.state = state;
        this.transfers = transfers;
    }

    /** Reads the transfers among the events, and prefetches their rows. */
    public void load(EncodedEvents events) {
        int count = 0;
        for (int event = 0; event < events.count(); event++) {
            places[event] = events.version(event) == VERSION && read(events, event, count) ? count++ : OTHER;
        }
        accounts.load(transfers.handles, 2 * count);
        for (int event = 0; event < events.count(); event++) {
            if (places[event] != OTHER && !completeId(places[event], events.type(event))) {
                places[event] = OTHER;
            }
        }
        transfers.ids.load(count);
    }

    /** False if an account is missing, which an earlier event of the group opens. */
    private boolean completeId(int i, int type) {
        if (!accounts.has(2 * i) || !accounts.has(2 * i + 1)) {
            return false;
        }
        Id128 payer = name(2 * i);
        transfers.setScope(i, payer.high(), payer.low());
        if (type == WalletEvent.TRANSFER_NOTED) {
            transfers.hashBody(i, AccountRow.tenant(accounts.word(2 * i, AccountRow.PACKED)), payer, name(2 * i + 1));
        }
        return true;
    }

    private Id128 name(int account) {
        return new Id128(accounts.word(account, AccountRow.NAME), accounts.word(account, AccountRow.NAME + 1));
    }

    private boolean read(EncodedEvents events, int event, int i) {
        if (events.type(event) == WalletEvent.TRANSFERRED) {
            Transferred.read(events.bytes(), events.body(event), transfers, i);
            return true;
        }
        return events.type(event) == WalletEvent.TRANSFER_NOTED && readNoted(events.bytes(), events.body(event), i);
    }

    /** False for a reversal and for a value date, which change further rows. */
    private boolean readNoted(byte[] frame, int at, int i) {
        Source body = new Source(frame);
        body.position(at);
        Transfer transfer = Transfer.read(body, (tenant, id) -> UNREAD);
        Posting from = Posting.read(body);
        Posting to = Posting.read(body);
        Id128 id = transfer.id().value();
        transfers.set(i, id.high(), id.low(), transfer.amount(), transfer.currency());
        transfers.setHandles(i, from.handle(), to.handle());
        transfers.balances[2 * i] = from.posted();
        transfers.balances[2 * i + 1] = to.posted();
        return transfer.note().original().isEmpty()
                && transfer.note().valueDate().isEmpty()
                && transfer.note().owner().isEmpty();
    }

    /** Applies the events from {@code from} on; returns the first that it leaves. A {@link Wallets#flush} is due. */
    public int apply(EncodedEvents events, int from) {
        int end = from;
        while (end < events.count() && places[end] != OTHER) {
            end++;
        }
        if (end == from) {
            return from;
        }
        int first = places[from];
        long sequence = events.sequence(from);
        int claimed = transfers.claimIds(first, first + end - from, sequence);
        for (int account = 2 * first; account < 2 * claimed; account++) {
            post(account, sequence + account / 2 - first);
        }
        for (int i = first; i < claimed; i++) {
            int tenant = AccountRow.tenant(accounts.word(2 * i, AccountRow.PACKED));
            state.volumes.stage(tenant, transfers.currencies[i], transfers.amounts[i], events.timeNanos());
        }

        return from + claimed - first;
    }

    private void post(int account, long sequence) {
        long version = accounts.word(account, AccountRow.VERSION) + 1;
        posted[0] = transfers.balances[account];
        posted[1] = version;
        posted[2] = sequence;
        accounts.update(account, transfers.handles[account], POSTED_WORDS, posted);
        state.link(transfers.handles[account], version, sequence);
    }
}
