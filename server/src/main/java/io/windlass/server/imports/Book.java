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
 */
record Book(List<ImportedTransfer> transfers, List<String> notes) {
    private static final int SHOWN_MAX = 10;

    /** Prints the notes, the first transfers, and the change of each account. */
    void print(PrintStream out) {
        notes.forEach(out::println);
        SortedMap<String, BigDecimal> sums = new TreeMap<>();
        for (ImportedTransfer one : transfers) {
            sums.merge(one.from() + " " + one.currency(), one.amount().negate(), BigDecimal::add);
            sums.merge(one.to() + " " + one.currency(), one.amount(), BigDecimal::add);
        }
        transfers.stream()
                .limit(SHOWN_MAX)
                .forEach(one -> out.println(BookImport.shortened(
                        one.date()
                                + " "
                                + one.from()
                                + " -> "
                                + one.to()
                                + " "
                                + one.amount().toPlainString()
                                + " "
                                + one.currency()
                                + " "
                                + one.description(),
                        200)));
        sums.forEach((account, sum) -> out.println("sum of " + account + ": " + sum.toPlainString()));
        out.println(BookImport.transfers(transfers.size()) + " would be booked");
    }
}
