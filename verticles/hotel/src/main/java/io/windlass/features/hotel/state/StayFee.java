package io.windlass.features.hotel.state;

import io.windlass.features.payment.orders.PaymentOrder;
import java.util.List;
import java.util.stream.Stream;

/**
 * The fee on the money that accounts have paid for a stay. It has the rule of an order's fee, and follows each change
 * of that money at once.
 *
 * @param rates oldest first
 * @param paid the minor units that the hotel has paid
 * @param ordered up to format 5, the amount of the transfer that awaits its answer
 * @param transfers the number of ordered transfers
 * @param isRefused up to format 5, whether the wallet has refused the last one
 */
public record StayFee(List<Rate> rates, long paid, long ordered, int transfers, boolean isRefused) {
    public static final StayFee NONE = new StayFee(List.of(), 0, 0, 0, false);

    /** The account before its currency. It shares the prefix, and so the partition, of the hotels' accounts. */
    public static final String ACCOUNT = Hotel.ACCOUNT + "commission:";

    /** The fee of the hotel's seller from a payment on, in hundredths of a percent. */
    public record Rate(int firstPayment, int hundredths) {}

    public int rate(int payment) {
        return rates.stream()
                .filter(one -> one.firstPayment <= payment)
                .mapToInt(Rate::hundredths)
                .reduce(0, (earlier, later) -> later);
    }

    /** A copy with another rate for the next payments. It keeps only the rates of {@code tenders}. */
    public StayFee with(List<Tender> tenders, Rate next) {
        Stream<Rate> used = tenders.stream().map(one -> new Rate(one.number(), rate(one.number())));
        return new StayFee(Stream.concat(used, Stream.of(next)).toList(), paid, ordered, transfers, isRefused);
    }

    /** The amount to transfer; negative if it goes back to the hotel. */
    public long due(List<Tender> ofAccounts) {
        return ofAccounts.stream()
                        .mapToLong(one -> PaymentOrder.fee(one.kept(), rate(one.number())))
                        .sum()
                - paid
                - ordered;
    }

    /** A copy after a posting, which the wallet cannot refuse. */
    public StayFee plusPaid(long amount) {
        return new StayFee(rates, paid + amount, ordered, transfers + (amount == 0 ? 0 : 1), false);
    }
}
