package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.table.RowBatch;
import io.windlass.kernel.table.Rows;

/**
 * The stages "resolve" and "hash" of {@link StagedTransfers} for the steps of transfers between partitions. A step has
 * one account, and the last one adds an id that needs no filter, since the first one has checked it.
 */
public final class StagedSteps {
    private static final int[] POSTED_WORDS = {
        AccountRow.POSTED, AccountRow.HELD, AccountRow.INCOMING, AccountRow.VERSION, AccountRow.LAST_SEQUENCE
    };

    private final Wallets state;
    private final RowBatch accounts;
    private final RowBatch nameRows;
    private final long[] handles = new long[TransferArrays.CAPACITY];
    private final long[] posted = new long[POSTED_WORDS.length];

    /** Two words for each step: the name of its account, or else the id that it adds, or else 0. */
    private final long[] keys = new long[2 * TransferArrays.CAPACITY];

    StagedSteps(Wallets state, Rows<AccountRow> accounts, Rows<NamedRow> names) {
        this.state = state;
        this.accounts = accounts.batch(TransferArrays.CAPACITY);
        this.nameRows = names.batch(TransferArrays.CAPACITY);
    }

    /** Sets step {@code i}, whose account is known by its name hash. */
    public void setName(int i, long nameHigh, long nameLow) {
        set(i, Wallets.NOBODY, nameHigh, nameLow);
    }

    /** Sets the account of step {@code i}, and the id that it adds, or 0. */
    public void set(int i, long handle, long idHigh, long idLow) {
        handles[i] = handle;
        keys[2 * i] = idHigh;
        keys[2 * i + 1] = idLow;
    }

    /** Turns the names of the first {@code count} steps into handles. */
    public void findHandles(int count) {
        nameRows.load(keys, count);
        for (int i = 0; i < count; i++) {
            if (handles[i] == Wallets.NOBODY && nameRows.has(i)) {
                set(i, nameRows.word(i, NamedRow.HANDLE), 0, 0);
            }
        }
    }

    /** Finds their committed accounts, and prefetches their ids. The result has no meaning. */
    public long load(int count) {
        accounts.load(handles, count);
        long touched = 0;
        for (int i = 0; i < count; i++) {
            if (accounts.has(i) && (keys[2 * i] | keys[2 * i + 1]) != 0) {
                touched += state.touchId(name(i), new Id128(keys[2 * i], keys[2 * i + 1]));
            }
        }
        return touched;
    }

    public boolean hasAccount(int i) {
        return accounts.has(i);
    }

    public Id128 name(int i) {
        return new Id128(accounts.word(i, AccountRow.NAME), accounts.word(i, AccountRow.NAME + 1));
    }

    /** Sets the balances of an account that was found, for a step that has committed. */
    public void post(int i, long balance, long held, long incoming, long sequence) {
        long version = accounts.word(i, AccountRow.VERSION) + 1;
        posted[0] = balance;
        posted[1] = held;
        posted[2] = incoming;
        posted[3] = version;
        posted[4] = sequence;
        accounts.update(i, handles[i], POSTED_WORDS, posted);
        state.link(handles[i], version, sequence);
    }
}
