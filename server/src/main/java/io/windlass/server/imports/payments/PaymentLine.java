package io.windlass.server.imports.payments;

/** A parsed line of a payment file. */
public sealed interface PaymentLine {
    /** Its number in the file, from 1. */
    long number();

    /**
     * A transfer with its values as written; the node validates them.
     *
     * @param id unique per payer
     */
    record Transfer(long number, String from, String to, String amount, String currency, String id)
            implements PaymentLine {
        /** The payment in brackets, to append to a message about its outcome. */
        public String words() {
            return " (" + amount + " " + currency + " from " + from + " to " + to + ")";
        }
    }

    /**
     * A line that is not a payment.
     *
     * @param reason the explanation for the user
     */
    record Unreadable(long number, String reason) implements PaymentLine {}
}
