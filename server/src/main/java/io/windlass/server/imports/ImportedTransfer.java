package io.windlass.server.imports;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;

/**
 * One transfer that a file asks for.
 *
 * @param line its line in the file
 * @param reference the file's identifier for it, which need not be unique; may be empty
 * @param amount above zero
 * @param bankId the bank's own id of the entry; may be empty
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
        String bankId) {
    /** Some programs save accented letters decomposed; the row is still the same row. */
    public ImportedTransfer {
        bankId = bankId.matches("(?i)[-0]*|nonref|notprovided|n/?a") ? "" : bankId;
        reference = Normalizer.normalize(reference, Normalizer.Form.NFC);
        description = Normalizer.normalize(description, Normalizer.Form.NFC);
        from = Normalizer.normalize(from, Normalizer.Form.NFC);
        to = Normalizer.normalize(to, Normalizer.Form.NFC);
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
