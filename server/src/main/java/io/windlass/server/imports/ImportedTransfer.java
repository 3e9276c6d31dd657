package io.windlass.server.imports;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One transfer that a file asks for.
 *
 * @param line its line in the file
 * @param reference the file's identifier for it, which need not be unique; may be empty
 * @param amount above zero
 * @param bankId the bank's own id of the entry; may be empty
 * @param balance the bank's balance after it, if its statement tells that
 */
public record ImportedTransfer(
        long line,
        LocalDate date,
        String reference,
        String description,
        String from,
        String to,
        BigDecimal amount,
        String currency,
        String bankId,
        Optional<BigDecimal> balance) {
    /** Some programs save accented letters decomposed; the row is still the same row. */
    public ImportedTransfer {
        bankId = bankId.matches("(?i)[-0]*|nonref|notprovided|n/?a") ? "" : bankId;
        reference = Normalizer.normalize(reference, Normalizer.Form.NFC);
        description = Normalizer.normalize(description, Normalizer.Form.NFC);
        from = Normalizer.normalize(from, Normalizer.Form.NFC);
        to = Normalizer.normalize(to, Normalizer.Form.NFC);
        balance = balance.map(ImportedTransfer::usual);
    }

    /** Gives equal amounts equal scales. */
    static BigDecimal usual(BigDecimal amount) {
        return amount.setScale(Math.max(2, amount.stripTrailingZeros().scale()));
    }

    /** The rows of a statement of {@code account} by date, each with the balance that follows from the opening one. */
    static List<ImportedTransfer> withBalances(List<ImportedTransfer> rows, String account, BigDecimal opening) {
        List<ImportedTransfer> all = new ArrayList<>();
        BigDecimal balance = opening;
        for (ImportedTransfer row : byDate(rows)) {
            balance = balance.add(row.change(account));
            all.add(new ImportedTransfer(
                    row.line,
                    row.date,
                    row.reference,
                    row.description,
                    row.from,
                    row.to,
                    row.amount,
                    row.currency,
                    row.bankId,
                    Optional.of(balance)));
        }
        return all;
    }

    static List<ImportedTransfer> byDate(List<ImportedTransfer> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(ImportedTransfer::date))
                .toList();
    }

    /** The change of {@code account}, which is one of its two sides. */
    BigDecimal change(String account) {
        return BankIds.name(to, this).equals(BankIds.name(Normalizer.normalize(account, Normalizer.Form.NFC), this))
                ? amount
                : amount.negate();
    }

    /** The transfer's content, which is the same in every file that contains it. */
    String content() {
        return String.join(
                "\0",
                date.toString(),
                reference,
                description,
                from,
                to,
                amount.stripTrailingZeros().toPlainString(),
                currency);
    }

    /** One line for people. */
    String summary() {
        return BookImport.shortened(
                String.join(" ", date.toString(), from, "->", to, amount.toPlainString(), currency, description), 200);
    }

    /** The bank's id, unless the reference has it already. */
    String separateId() {
        return bankId.equals(reference) ? "" : bankId;
    }
}
