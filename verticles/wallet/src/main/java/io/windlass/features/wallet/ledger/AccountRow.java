package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.table.NumberedRowType;
import io.windlass.kernel.table.RowChange;
import io.windlass.kernel.table.RowType;
import java.util.Arrays;

/**
 * The fields of an account that transfers read and change; {@link AccountDetail} has the others. It
 * is copied for every decision and again for every commit, so it is kept as small as possible.
 *
 * <pre>
 *   0 handle           1-2 name hash      3 tenant 32 | currency 16 | kind 8 | state 8
 *   4 overdraft limit  5 posted           6 held             7 incoming
 *   8 version          9 last sequence
 * </pre>
 *
 * @param handle see {@link AccountProfile}
 * @param name hash of tenant and id
 * @param tenant the owning tenant
 * @param currency number of its currency
 * @param kind customer, external or system
 * @param standing the state and balances
 * @param lastSequence the sequence of its latest event
 */
public record AccountRow(
        long handle, Id128 name, int tenant, int currency, AccountKind kind, Balances standing, long lastSequence) {
    public static final RowType<AccountRow> ROWS = new Layout();
    static final int HANDLE = 0;
    static final int NAME = 1;
    static final int PACKED = 3;
    static final int OVERDRAFT_LIMIT = 4;
    static final int POSTED = 5;
    static final int HELD = 6;
    static final int INCOMING = 7;
    static final int VERSION = 8;
    static final int LAST_SEQUENCE = 9;
    private static final int WORDS = 10;

    /** Makes a stripe one that the event at {@code sequence} has opened. */
    static RowChange emptying(long sequence) {
        return (words, at) -> {
            Arrays.fill(words, at + POSTED, at + VERSION, 0);
            words[at + VERSION] = 1;
            words[at + LAST_SEQUENCE] = sequence;
        };
    }

    static Id128 name(long[] words, int at) {
        return new Id128(words[at + NAME], words[at + NAME + 1]);
    }

    static int tenant(long packed) {
        return (int) (packed >>> 32);
    }

    static int currency(long packed) {
        return (int) (packed >>> 16) & 0xFFFF;
    }

    static int kindCode(long packed) {
        return (int) (packed >>> 8) & 0xFF;
    }

    static int stateCode(long packed) {
        return (int) packed & 0xFF;
    }

    /** Clears the kind, since a customer has the code 0. */
    static void makeCustomer(long[] words, int at) {
        words[at + PACKED] &= ~0xFF00L;
    }

    static boolean isCustomer(long packed) {
        return kindCode(packed) == AccountKind.CUSTOMER.code();
    }

    /** Sets the posted balance in place, as {@link Balances#nextPosted} would, and returns the new version. */
    static long post(long[] words, int at, long posted, long sequence) {
        words[at + POSTED] = posted;
        words[at + LAST_SEQUENCE] = sequence;
        return ++words[at + VERSION];
    }

    /** Like {@link #post}, but also sets the held amount. */
    static RowChange moving(long posted, long held, long sequence) {
        return (words, at) -> {
            words[at + POSTED] = posted;
            words[at + HELD] = held;
            words[at + VERSION]++;
            words[at + LAST_SEQUENCE] = sequence;
        };
    }

    /** The same with the held and incoming amounts. */
    static long post(long[] words, int at, long posted, long held, long incoming, long sequence) {
        words[at + HELD] = held;
        words[at + INCOMING] = incoming;
        return post(words, at, posted, sequence);
    }

    /** A change that does so. */
    static RowChange moving(Posting account, long sequence) {
        return (words, at) -> post(words, at, account.posted(), account.held(), account.incoming(), sequence);
    }

    private static final class Layout implements NumberedRowType<AccountRow> {
        @Override
        public String name() {
            return "accounts";
        }

        /** The row size in words. Rows are indexed by the number in the handle. */
        @Override
        public int words() {
            return WORDS;
        }

        @Override
        public void write(AccountRow row, long[] words, int at) {
            Balances standing = row.standing;
            words[at + HANDLE] = row.handle;
            words[at + NAME] = row.name.high();
            words[at + NAME + 1] = row.name.low();
            words[at + PACKED] = Integer.toUnsignedLong(row.tenant) << 32
                    | (long) row.currency << 16
                    | row.kind.code() << 8
                    | standing.state().code();
            words[at + OVERDRAFT_LIMIT] = standing.overdraftLimit();
            words[at + POSTED] = standing.posted();
            words[at + HELD] = standing.held();
            words[at + INCOMING] = standing.incoming();
            words[at + VERSION] = standing.version();
            words[at + LAST_SEQUENCE] = row.lastSequence;
        }

        @Override
        public AccountRow read(long[] words, int at) {
            long packed = words[at + PACKED];
            Balances standing = new Balances(
                    AccountState.CODES.get(stateCode(packed)),
                    words[at + OVERDRAFT_LIMIT],
                    words[at + POSTED],
                    words[at + HELD],
                    words[at + INCOMING],
                    words[at + VERSION]);
            return new AccountRow(
                    words[at + HANDLE],
                    AccountRow.name(words, at),
                    tenant(packed),
                    currency(packed),
                    AccountKind.CODES.get(kindCode(packed)),
                    standing,
                    words[at + LAST_SEQUENCE]);
        }
    }
}
