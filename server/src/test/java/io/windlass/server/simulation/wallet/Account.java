package io.windlass.server.simulation.wallet;

import java.math.BigInteger;

/** An account as the model has it after an event. */
record Account(
        long handle,
        String id,
        int currency,
        int kind,
        int state,
        BigInteger limit,
        BigInteger posted,
        BigInteger held,
        BigInteger incoming,
        long version,
        long last) {
    String text(BigInteger minorUnits) {
        return Balances.text(id, minorUnits);
    }

    /** The amount that may still be debited. */
    BigInteger available() {
        return posted.subtract(held).add(limit);
    }

    Account with(int newState, long newLimit, BigInteger newPosted, long sequence) {
        return with(newState, newLimit, newPosted, held, incoming, sequence);
    }

    Account with(int newState, long newLimit, BigInteger newPosted, BigInteger newHeld, long sequence) {
        return with(newState, newLimit, newPosted, newHeld, incoming, sequence);
    }

    /** A stripe that a split has begun at {@code sequence}. */
    Account anew(long sequence) {
        return new Account(
                handle,
                id,
                currency,
                kind,
                state,
                limit,
                BigInteger.ZERO,
                BigInteger.ZERO,
                BigInteger.ZERO,
                1,
                sequence);
    }

    /** A copy with these changes to its three balances. */
    Account plus(long morePosted, long moreHeld, long moreIncoming, long sequence) {
        return with(
                state,
                limit.longValue(),
                posted.add(BigInteger.valueOf(morePosted)),
                held.add(BigInteger.valueOf(moreHeld)),
                incoming.add(BigInteger.valueOf(moreIncoming)),
                sequence);
    }

    private Account with(
            int newState,
            long newLimit,
            BigInteger newPosted,
            BigInteger newHeld,
            BigInteger newIncoming,
            long sequence) {
        return new Account(
                handle,
                id,
                currency,
                kind,
                newState,
                BigInteger.valueOf(newLimit),
                newPosted,
                newHeld,
                newIncoming,
                version + 1,
                sequence);
    }
}
