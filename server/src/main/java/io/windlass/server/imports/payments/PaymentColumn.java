package io.windlass.server.imports.payments;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The columns of a payment file, with the names that programs give them. */
enum PaymentColumn {
    FROM("from fromaccount payer payername sender debtor source " + "debitaccount"),
    TO("to toaccount payee payeename receiver recipient beneficiary " + "creditor destination creditaccount"),
    AMOUNT("amount value sum transactionamount paymentamount"),
    CURRENCY("currency ccy currencycode transactioncurrency"),
    ID("id transactionid paymentid reference ref paymentreference " + "transactionreference endtoendid"),
    TIME("time date datetime timestamp bookingdate valuedate " + "transactiondate");

    private final String names;

    /** Takes the column's names, separated by spaces. */
    PaymentColumn(String names) {
        this.names = names;
    }

    /** Finds a column by name, ignoring case and the punctuation between words. */
    static Optional<PaymentColumn> named(String heading) {
        String letters = Normalizer.normalize(heading, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
        return Arrays.stream(values()).filter(one -> one.isNamed(letters)).findFirst();
    }

    private boolean isNamed(String letters) {
        return List.of(names.split(" ")).contains(letters);
    }
}
