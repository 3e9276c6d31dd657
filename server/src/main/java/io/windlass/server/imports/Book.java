package io.windlass.server.imports;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of reading a file.
 *
 * @param notes sentences on how it was understood, for {@code --dry-run}
 * @param skipped a sentence for each row that is not booked
 */
public record Book(Kind kind, List<ImportedTransfer> transfers, List<String> notes, List<String> skipped) {
    private static final int SHOWN_MAX = 10;

    /** The evidence that two equal rows are two payments. */
    public enum Kind {
        /** None. */
        UNCHECKED,
        /** The rows add up to the file's balances. */
        CHECKED,
        /** None; each row names both accounts, as when a ledger moves in. */
        LEDGER,
        /** A payment file of the demo: each reference is a transaction id. */
        PAYMENTS
    }

    static String skip(long line, String reason) {
        return "line " + line + " is not booked: " + reason;
    }

    /** Prints the notes, the first transfers, and the change of each account. */
    void print(PrintStream out) {
        notes.forEach(out::println);
        skipped.forEach(out::println);
        SortedMap<String, BigDecimal> sums = new TreeMap<>();
        for (ImportedTransfer one : transfers) {
            sums.merge(one.from() + " " + one.currency(), one.amount().negate(), BigDecimal::add);
            sums.merge(one.to() + " " + one.currency(), one.amount(), BigDecimal::add);
        }
        transfers.stream().limit(SHOWN_MAX).forEach(one -> out.println(one.summary()));
        sums.forEach((account, sum) -> out.println("sum of " + account + ": " + sum.toPlainString()));
        out.println(BookImport.transfers(transfers.size()) + " would be booked");
    }
}
