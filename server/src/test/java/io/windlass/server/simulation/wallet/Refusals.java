package io.windlass.server.simulation.wallet;

import java.math.BigInteger;
import java.util.List;

/** The wallet's refusals in their order of precedence, computed independently of the product. */
final class Refusals {
    private static final int CUSTOMER = 0;
    private static final int DEBIT = 1;
    private static final int CREDIT = 2;
    private static final int CLOSED = 4;

    /** The refusals, indexed by their logged code. */
    private static final List<String> WORDS = List.of(
            "",
            "source-not-found",
            "destination-not-found",
            "source-closed",
            "source-frozen",
            "destination-closed",
            "destination-frozen",
            "currency-mismatch",
            "insufficient-funds",
            "balance-overflow",
            "hold-for-another-account",
            "capture-exceeds-hold",
            "reversal-exceeds-original",
            "transfer-cancelled",
            "hold-id-used",
            "hold-in-use");

    /** The reasons why a group finds no hold, from the code {@link #MISSING_FIRST} on. */
    private static final List<String> MISSING =
            List.of("hold-not-found", "hold-already-captured", "hold-already-voided", "hold-expired");

    private static final int MISSING_FIRST = 25;

    private Refusals() {}

    /** The word of a logged code; empty for 0, which is none. */
    static String word(int code) {
        return code < MISSING_FIRST ? WORDS.get(code) : MISSING.get(code - MISSING_FIRST);
    }

    /** Whether a word says that a hold cannot be captured or voided at all. */
    static boolean isMissingHold(String word) {
        return MISSING.contains(word) || word.equals("hold-in-use");
    }

    static int code(String word) {
        return WORDS.indexOf(word);
    }

    static String refusal(Account from, Account to, int currency, long amount) {
        String source = refusalToGive(from, currency, amount);
        String destination = refusalToTake(to, currency);
        boolean isSecond =
                !destination.isEmpty() && (source.isEmpty() || WORDS.indexOf(destination) < WORDS.indexOf(source));
        return isSecond ? destination : source;
    }

    static String refusalToGive(Account from, int currency, long amount) {
        if (from.state() == CLOSED) {
            return "source-closed";
        }
        if ((from.state() & DEBIT) != 0) {
            return "source-frozen";
        }
        if (from.currency() != currency) {
            return "currency-mismatch";
        }
        boolean enough = from.available().compareTo(BigInteger.valueOf(amount)) >= 0;
        return enough || from.kind() != CUSTOMER ? "" : "insufficient-funds";
    }

    static String refusalToTake(Account to, int currency) {
        if (to.state() == CLOSED) {
            return "destination-closed";
        }
        if ((to.state() & CREDIT) != 0) {
            return "destination-frozen";
        }
        return to.currency() == currency ? "" : "currency-mismatch";
    }
}
