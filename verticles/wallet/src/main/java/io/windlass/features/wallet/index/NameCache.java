package io.windlass.features.wallet.index;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Wallets;
import java.util.Arrays;

/**
 * Direct-mapped caches of account ids and currencies, which never change. Partitions fill them and the threads of
 * streams read them. Entries are immutable, so a race costs no more than a miss.
 */
public final class NameCache {
    private static final int ACCOUNT_BYTES = 200;
    private static final int CURRENCIES = 256;

    /** Partitions number their accounts alike; this prime moves them apart. */
    private static final long PARTITION_STRIDE = 7_919;

    private final Account[] accounts;
    private final Unit[] units = new Unit[CURRENCIES];

    private Time time = new Time(-1, "");

    /** Whether a partition may have reversals, so that it pays to hash their names off its loop. */
    public volatile boolean hasReversals;

    private record Time(long nanos, String text) {}

    private record Account(int partition, long handle, String id) {}

    /** A currency with its code as text. */
    public record Unit(int number, String code, int scale) {
        static final Unit UNKNOWN = new Unit(0, "", 0);
    }

    public NameCache(long bytes) {
        accounts = new Account[(int) Long.highestOneBit(Math.max(1, bytes / ACCOUNT_BYTES))];
        Arrays.fill(accounts, new Account(0, 0, ""));
        Arrays.fill(units, Unit.UNKNOWN);
    }

    /** The id of an account; empty on a miss. */
    public String id(int partition, long handle) {
        Account known = accounts[place(partition, handle)];
        return known.handle == handle && known.partition == partition ? known.id : "";
    }

    public String loadId(int partition, long handle, Wallets state) {
        String id = state.idOf(handle);
        accounts[place(partition, handle)] = new Account(partition, handle, id);
        return id;
    }

    /** A currency; one with another number on a miss. */
    public Unit unit(int number) {
        return units[number % CURRENCIES];
    }

    public Unit loadUnit(int number, Wallets state) {
        Unit unit = new Unit(number, state.currency(number).code(), state.scaleOf(number));
        units[number % CURRENCIES] = unit;
        return unit;
    }

    /** The text of a frame's time. The cache of {@link Timestamps} has that of a newer frame. */
    public String time(long nanos) {
        Time known = time;
        if (known.nanos != nanos) {
            known = new Time(nanos, Timestamps.format(nanos));
            time = known;
        }
        return known.text;
    }

    private int place(int partition, long handle) {
        return (int) (handle + partition * PARTITION_STRIDE) & (accounts.length - 1);
    }
}
