package io.windlass.features.wallet.standing;

/**
 * The changing fields of an account.
 *
 * <p>Sums of these fields cannot overflow because decisions keep {@code -(2^63-1) <= posted - held}
 * and {@code posted + overdraftLimit + incoming <= 2^63-1}.
 *
 * @param state open, frozen or closed
 * @param overdraftLimit how far a customer may go below zero, minor units
 * @param posted the settled balance
 * @param held the amount reserved for debits
 * @param incoming the amount reserved for credits
 * @param version how many events have touched the account
 */
public record Balances(AccountState state, long overdraftLimit, long posted, long held, long incoming, long version) {

    public static Balances opened(long overdraftLimit) {
        return new Balances(AccountState.OPEN, overdraftLimit, 0, 0, 0, 1);
    }

    /** The amount that can be spent. */
    public long available() {
        return available(posted, held, overdraftLimit);
    }

    public static long available(long posted, long held, long overdraftLimit) {
        return posted - held + overdraftLimit;
    }

    public boolean isEmpty() {
        return posted == 0 && held == 0 && incoming == 0;
    }

    /** Whether crediting {@code amount} would overflow. */
    public boolean overflowsBy(long amount) {
        return overflows(posted, overdraftLimit, incoming, amount);
    }

    /** Whether debiting {@code amount} would underflow. */
    public static boolean underflows(long posted, long held, long amount) {
        return posted - held < -Long.MAX_VALUE + amount;
    }

    public static boolean overflows(long posted, long overdraftLimit, long incoming, long amount) {
        return posted + overdraftLimit + incoming > Long.MAX_VALUE - amount;
    }

    public Balances next(AccountState newState) {
        return new Balances(newState, overdraftLimit, posted, held, incoming, version + 1);
    }

    public Balances nextLimit(long newLimit) {
        return new Balances(state, newLimit, posted, held, incoming, version + 1);
    }

    public Balances nextPosted(long newPosted) {
        return new Balances(state, overdraftLimit, newPosted, held, incoming, version + 1);
    }

    /** The same balances with a version that is higher by {@code versions}. */
    public Balances skipping(long versions) {
        return new Balances(state, overdraftLimit, posted, held, incoming, version + versions);
    }
}
