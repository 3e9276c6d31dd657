package io.windlass.server.imports;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A movement of the account that a bank's file is about.
 *
 * @param line its line in the file, or its number among the entries of an XML file
 * @param amount negative if the money goes out
 * @param fee charged on top of the amount; negative if it is returned
 * @param balance the balance after it, if the file tells it
 */
record BankEntry(
        long line,
        LocalDate date,
        String reference,
        String bankId,
        String description,
        String party,
        BigDecimal amount,
        BigDecimal fee,
        String currency,
        Optional<BigDecimal> balance) {
    static final String FEES = "expenses:fees";

    private static final int PARTY_CHARS_MAX = 60;

    /** An entry without a fee and a balance. */
    BankEntry(
            long line,
            LocalDate date,
            String reference,
            String bankId,
            String description,
            String party,
            BigDecimal amount,
            String currency) {
        this(line, date, reference, bankId, description, party, amount, BigDecimal.ZERO, currency, Optional.empty());
    }

    /** The change of the balance. */
    BigDecimal change() {
        return amount.subtract(fee);
    }

    /** The transfers between {@code account} and the other side. */
    List<ImportedTransfer> transfers(String account) {
        // The prefix ensures that a payer's name never matches an existing customer.
        String name = BookImport.shortened(party, PARTY_CHARS_MAX);
        return transfers(
                account,
                (amount.signum() < 0 ? "expenses:" : "income:") + (name.isEmpty() ? "unknown" : name),
                account);
    }

    /** The amount goes from {@code other} to {@code own}, and {@code charged} pays the fee. */
    List<ImportedTransfer> transfers(String own, String other, String charged) {
        return Stream.of(transfer(other, own, amount), transfer(charged, FEES, fee))
                .filter(one -> one.amount().signum() != 0)
                .toList();
    }

    private ImportedTransfer transfer(String from, String to, BigDecimal value) {
        boolean isBack = value.signum() < 0;
        return new ImportedTransfer(
                line,
                date,
                reference,
                description,
                isBack ? to : from,
                isBack ? from : to,
                value.abs(),
                currency,
                bankId,
                Optional.empty());
    }
}
