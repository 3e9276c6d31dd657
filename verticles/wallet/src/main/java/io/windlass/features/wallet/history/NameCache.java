package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Wallets;
import java.util.Arrays;

/**
 * Direct-mapped caches of account ids and currencies, which never change. Partitions fill them and the stream thread
 * reads them. Entries are immutable, so a race costs no more than a miss.
 */
final class NameCache {
    private static final int ACCOUNT_BYTES = 200;
    private static final int CURRENCIES = 256;

    /** Partitions number their accounts alike; this prime moves them apart. */
    private static final long PARTITION_STRIDE = 7_919;

    private final Account[] accounts;
    private final Unit[] units = new Unit[CURRENCIES];

    private long timeNanos = -1;
    private String time = "";

    private record Account(int partition, long handle, String id) {}

    /** A currency with its code as text. */
    record Unit(int number, String code, int scale) {
        static final Unit UNKNOWN = new Unit(0, "", 0);
    }

    NameCache(long bytes) {
        accounts = new Account[(int) Long.highestOneBit(Math.max(1, bytes / ACCOUNT_BYTES))];
        Arrays.fill(accounts, new Account(0, 0, ""));
        Arrays.fill(units, Unit.UNKNOWN);
    }

    /** The id of an account; empty on a miss. */
    String id(int partition, long handle) {
        Account known = accounts[place(partition, handle)];
        return known.handle == handle && known.partition == partition ? known.id : "";
    }

    String loadId(int partition, long handle, Wallets state) {
        String id = state.idOf(handle);
        accounts[place(partition, handle)] = new Account(partition, handle, id);
        return id;
    }

    /** A currency; one with another number on a miss. */
    Unit unit(int number) {
        return units[number % CURRENCIES];
    }

    Unit loadUnit(int number, Wallets state) {
        Unit unit = new Unit(number, state.currency(number).code(), state.scaleOf(number));
        units[number % CURRENCIES] = unit;
        return unit;
    }

    /** The text of a frame's time, on the stream thread. The cache of {@link Timestamps} has that of a newer frame. */
    String time(long nanos) {
        if (nanos != timeNanos) {
            timeNanos = nanos;
            time = Timestamps.format(nanos);
        }
        return time;
    }

    private int place(int partition, long handle) {
        return (int) (handle + partition * PARTITION_STRIDE) & (accounts.length - 1);
    }
}
