package io.windlass.features.hotel.state;

import io.windlass.features.wallet.orders.OwnedNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * The platform's share of the money that accounts have paid for a stay. Payments take that of cards.
 *
 * @param rates oldest first
 * @param paid the minor units that the hotel has paid
 * @param ordered the amount of the transfer that awaits its answer; negative if it goes back to the hotel
 * @param transfers the number of ordered transfers
 * @param isRefused whether the wallet has refused the last one, and the next waits for its time
 */
public record Commission(List<Rate> rates, long paid, long ordered, int transfers, boolean isRefused) {
    public static final Commission NONE = new Commission(List.of(), 0, 0, 0, false);

    /** The account before its currency. It shares the prefix, and so the partition, of the hotels' accounts. */
    public static final String ACCOUNT = OwnedNames.COMMISSION;

    /** The fee of the hotel's seller from a payment on, in hundredths of a percent. */
    public record Rate(int firstPayment, int hundredths) {}

    public int rate(int payment) {
        return rates.stream()
                .filter(one -> one.firstPayment <= payment)
                .mapToInt(Rate::hundredths)
                .reduce(0, (earlier, later) -> later);
    }

    /** A copy with another rate for the next payments. It keeps only the rates of {@code tenders}. */
    public Commission with(List<Tender> tenders, Rate next) {
        Stream<Rate> used = tenders.stream().map(one -> new Rate(one.number(), rate(one.number())));
        return new Commission(Stream.concat(used, Stream.of(next)).toList(), paid, ordered, transfers, isRefused);
    }

    /** The amount to transfer now. The share of each payment is rounded half up, as the fee of an order is. */
    public long due(List<Tender> ofAccounts) {
        long all = ofAccounts.stream()
                .mapToLong(one -> new Tax("", rate(one.number()) * 100L, 0).amount(one.kept(), 0))
                .sum();
        return ordered != 0 || isRefused ? 0 : all - paid;
    }

    public Commission ordering(long amount) {
        return new Commission(rates, paid, amount, transfers + 1, false);
    }

    public Commission answered(boolean isMade) {
        return new Commission(rates, isMade ? paid + ordered : paid, 0, transfers, !isMade);
    }

    public Commission retried() {
        return new Commission(rates, paid, ordered, transfers, false);
    }
}
