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
public class Allocation {
    final Claims wanted;

    /** The claims that the operator bears. Money that comes back lowers them first. */
    long accepted;

    private final Payment payment;
    private final PaymentStanding before;
    private final Claims more;
    protected final long[] left;

    /** By order, then by kind. */
    private final long[][] shares;

    protected Allocation(Payment payment, PaymentStanding before, Claims more) {
        this.payment = payment;
        this.before = before;
        this.more = more;
        this.wanted = before.claims().plus(more);
        this.accepted = Math.max(0, before.notes().accepted() + Math.min(0, more.total()));
        this.left = payment.orders().stream().mapToLong(Order::left).toArray();
        this.shares = new long[left.length][];
        Arrays.setAll(shares, order -> before.share(order).claims().kinds());
    }

    List<Claims> shares() {
        return Arrays.stream(shares).map(Claims::of).toList();
    }

    /** Gives the orders those claims that cannot be another seller's. */
    protected void attribute() {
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
                || payment.orders().stream()
                                .filter(order -> order.amount() > 0)
                                .map(Order::sellerId)
                                .distinct()
                                .count()
                        == 1;
        // Refunds come last, since they are the first to pay off a debt to the buyer.
        for (int kind = Claims.KINDS - 1; kind >= 0; kind--) {
            long amount = Math.min(unborne(kind), unassigned());
            if (isClear || takesAll(kind, amount) || wanted.kinds()[kind] <= 0) {
                spread(kind, amount, left.clone(), 1);
            }
        }
    }

    /**
     * Whether a claim leaves no order anything. A bank also takes money that was refunded, so its claim has to be
     * whole.
     */
    protected boolean takesAll(int kind, long amount) {
        boolean isOfBank = kind == Claims.Kind.DISPUTED.index() || kind == Claims.Kind.CHARGED_BACK.index();
        return amount == sum(left) && (!isOfBank || wanted.disputed() + wanted.lost() >= payment.amount());
    }

    void set(int order, int kind, long amount) {
        left[order] -= amount - shares[order][kind];
        shares[order][kind] = amount;
    }

    /** The part of the sellers' burden that no order bears. New claims first pay off the failed refunds. */
    protected long unassigned() {
        long newlyAccepted = Math.max(0, accepted - before.notes().accepted());
        long earlier = before.borne().total() + before.debts().unassigned() + Math.min(0, more.total()) - newlyAccepted;
        long burden = Math.max(earlier, wanted.total() - before.failedRefunds() - accepted);
        return Math.max(
                0,
                Math.min(
                        sum(left),
                        burden
                                - Arrays.stream(shares)
                                        .mapToLong(Allocation::sum)
                                        .sum()));
    }

    protected long unborne(int kind) {
        return wanted.kinds()[kind] - borne(kind);
    }

    private long borne(int kind) {
        return Arrays.stream(shares).mapToLong(share -> share[kind]).sum();
    }

    /** Gives back what was taken. More than that is a surplus, which only paid orders get. */
    protected void release(int kind, long amount) {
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
    protected void spread(int kind, long amount, long[] weights, int sign) {
        long rest = amount;
        long weight = sum(weights);
        for (int order = 0; order < left.length && rest > 0; order++) {
            long part = part(rest, weights[order], weight);
            shares[order][kind] += sign * part;
            left[order] -= sign * part;
            rest -= part;
            weight -= weights[order];
        }
    }

    /** The part of an amount that falls to a weight, rounded down. */
    protected long part(long amount, long weight, long total) {
        return BigInteger.valueOf(amount)
                .multiply(BigInteger.valueOf(weight))
                .divide(BigInteger.valueOf(total))
                .longValueExact();
    }

    protected static long sum(long[] amounts) {
        return Arrays.stream(amounts).sum();
    }
}
