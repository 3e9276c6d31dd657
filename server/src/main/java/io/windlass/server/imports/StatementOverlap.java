package io.windlass.server.imports;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the rows that a file repeats because it was joined from overlapping exports. Statements whose balances follow
 * each other, forwards or backwards, are one export, in which equal rows are different payments.
 */
final class StatementOverlap {
    /** For each row, the most copies that one export has. */
    private final Map<String, Integer> most = new HashMap<>();

    private Map<String, Integer> inExport = new HashMap<>();
    private BigDecimal lastOpening = BigDecimal.ZERO;
    private BigDecimal lastClosing = BigDecimal.ZERO;

    void beginStatement(BigDecimal opening, BigDecimal closing) {
        if (opening.compareTo(lastClosing) != 0 && closing.compareTo(lastOpening) != 0) {
            inExport = new HashMap<>();
        }
        lastOpening = opening;
        lastClosing = closing;
    }

    /** Counts a row; false if an earlier export has it. */
    boolean add(ImportedTransfer row) {
        String content = row.content() + row.separateId();
        int copies = inExport.merge(content, 1, Integer::sum);
        boolean isNew = copies > most.getOrDefault(content, 0);
        most.merge(content, copies, Math::max);
        return isNew;
    }
}
