package io.windlass.features.payment.reconciliation;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.payment.settlement.SettlementItem;
import java.util.List;
import java.util.regex.Pattern;

/** Writes settlement files of the sandbox. */
final class SandboxFile {
    private static final String HEADING = "type,reference,amount,currency,status,created_at\n";
    private static final String DONE = "succeeded";
    private static final int MISTAKES = 4;
    private static final Pattern FORMULA = Pattern.compile("'*[=+@\\t\\r-]");

    private SandboxFile() {}

    /** The correct file. */
    static String of(List<SettlementItem> entries) {
        StringBuilder csv = new StringBuilder(HEADING);
        entries.forEach(one -> csv.append(line(one, one.reference(), one.signed(), DONE)));
        return csv.toString();
    }

    /**
     * A file with errors in turn: a wrong amount, a duplicate, a wrong status, a missing line. The
     * last line names an unknown payment.
     */
    static String wrong(List<SettlementItem> entries) {
        StringBuilder csv = new StringBuilder(HEADING);
        for (int i = 0; i < entries.size(); i++) {
            SettlementItem one = entries.get(i);
            String right = line(one, one.reference(), one.signed(), DONE);
            csv.append(
                    switch (i % MISTAKES) {
                        case 0 -> line(one, one.reference(), 2 * one.signed(), DONE);
                        case 1 -> right.repeat(2);
                        case 2 -> line(one, one.reference(), one.signed(), "failed");
                        default -> "";
                    });
        }
        entries.stream().findFirst().ifPresent(one -> csv.append(line(one, "unknown-1", one.signed(), DONE)));
        return csv.toString();
    }

    private static String line(SettlementItem one, String reference, long amount, String status) {
        return String.join(
                        ",",
                        one.kind().word(),
                        cell(reference),
                        one.money().format(amount),
                        one.money().code(),
                        status,
                        Timestamps.format(one.timeNanos()))
                + "\n";
    }

    /** Quotes a cell, and keeps spreadsheets from reading it as a formula. */
    private static String cell(String text) {
        String safe = FORMULA.matcher(text).lookingAt() ? "'" + text : text;
        return safe.matches("[A-Za-z0-9._:-]*") ? safe : '"' + safe.replace("\"", "\"\"") + '"';
    }

    /** Removes the apostrophe that keeps a spreadsheet from reading a cell as a formula. */
    static String unguarded(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }
}
