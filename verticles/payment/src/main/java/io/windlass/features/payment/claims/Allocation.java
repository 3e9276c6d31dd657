package io.windlass.features.payment.claims;

import io.windlass.features.payment.state.Claims;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;

/**
 * Divides the claims on a payment among its orders. Shares stay where they are until their claim changes, and no order
 * bears more than it has.
 */
final class Allocation {
    final Claims wanted;
    private final Payment payment;
    private final PaymentStanding before;
    private final Claims more;
    private final long[] left;

    /** By order, then by kind. */
    private final long[][] shares;

    Allocation(Payment payment, PaymentStanding before, Claims more) {
        this.payment = payment;
        this.before = before;
        this.more = more;
        this.wanted = before.claims().plus(more);
        this.left = payment.orders().stream().mapToLong(Order::left).toArray();
        this.shares = new long[left.length][];
        Arrays.setAll(shares, order -> before.share(order).claims().kinds());
    }

    List<Claims> shares() {
        return Arrays.stream(shares).map(Claims::of).toList();
    }

    /** The rule of format 3: all orders bear all claims, in proportion to what each has left. */
    void prorate() {
        for (int kind = 0; kind < Claims.KINDS; kind++) {
            release(kind, -unborne(kind));
        }
        for (int kind = 0; kind < Claims.KINDS; kind++) {
            spread(kind, Math.min(unborne(kind), sum(left)), left.clone(), 1);
        }
    }

    /** Gives the orders those claims that cannot be another seller's. */
    void attribute() {
        int disputed = Claims.Kind.DISPUTED.index();
        if (wanted.disputed() == 0 && more.disputed() < 0 && more.lost() > 0) {
            for (long[] share : shares) {
                share[Claims.Kind.CHARGED_BACK.index()] += share[disputed];
                share[disputed] = 0;
            }
        }
        // Shares do not say which of two disputes has ended, so the other one is divided anew.
        for (int kind = 0; kind < Claims.KINDS; kind++) {
            if (more.kinds()[kind] < 0) {
                release(kind, Math.max(borne(kind), -unborne(kind)));
            }
        }
        boolean isClear = before.failure().isFailed()
                || payment.orders().stream().map(Order::sellerId).distinct().count() == 1;
        // Refunds come last, since they are the first to pay off a debt to the buyer.
        for (int kind = Claims.KINDS - 1; kind >= 0; kind--) {
            long amount = Math.min(unborne(kind), unassigned());
            if (isClear || amount == sum(left) || wanted.kinds()[kind] <= 0) {
                spread(kind, amount, left.clone(), 1);
            }
        }
    }

    void set(int order, int kind, long amount) {
        left[order] -= amount - shares[order][kind];
        shares[order][kind] = amount;
    }

    /** The part of the sellers' burden that no order bears. New claims first pay off the failed refunds. */
    long unassigned() {
        long earlier = before.borne().total() + before.debts().unassigned() + Math.min(0, more.total());
        long burden = Math.max(earlier, wanted.total() - before.failedRefunds());
        return Math.max(
                0,
                Math.min(
                        sum(left),
                        burden
                                - Arrays.stream(shares)
                                        .mapToLong(Allocation::sum)
                                        .sum()));
    }

    private long unborne(int kind) {
        return wanted.kinds()[kind] - borne(kind);
    }

    private long borne(int kind) {
        return Arrays.stream(shares).mapToLong(share -> share[kind]).sum();
    }

    /** Gives back what was taken. More than that is a surplus, which only paid orders get. */
    private void release(int kind, long amount) {
        long[] taken = Arrays.stream(shares)
                .mapToLong(share -> Math.max(0, share[kind]))
                .toArray();
        long back = Math.min(amount, sum(taken));
        spread(kind, back, taken, -1);
        if (payment.isPaid()) {
            spread(
                    kind,
                    amount - back,
                    payment.orders().stream().mapToLong(Order::amount).toArray(),
                    -1);
        }
    }

    /** The last order with a weight gets the remainder of the rounding. */
    private void spread(int kind, long amount, long[] weights, int sign) {
        long rest = amount;
        long weight = sum(weights);
        for (int order = 0; order < left.length && rest > 0; order++) {
            long part = BigInteger.valueOf(rest)
                    .multiply(BigInteger.valueOf(weights[order]))
                    .divide(BigInteger.valueOf(weight))
                    .longValueExact();
            shares[order][kind] += sign * part;
            left[order] -= sign * part;
            rest -= part;
            weight -= weights[order];
        }
    }

    private static long sum(long[] amounts) {
        return Arrays.stream(amounts).sum();
    }
}
