package io.windlass.features.payment.state;

import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.archive.GroupIndex;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The automatic payouts of a seller.
 *
 * @param nextNanos the time of the next run
 * @param delayed the deliveries on the terms of 0.4.0 that wait for their day, one sum a day
 * @param refusal the reason why the last run, or its payout, has failed
 */
public record PayoutSchedule(
        Timing timing,
        long nextNanos,
        @Property(max = DELAY_DAYS_MAX + 2) List<Delayed> delayed,
        Optional<String> refusal) {
    static final int DELAY_DAYS_MAX = 90;
    public static final long RETRY_NANOS = 600_000_000_000L;

    /** The intervals. Days begin at midnight UTC. */
    public enum Interval implements StoredCode {
        /** Only on request. */
        @Code(1)
        MANUAL(1),
        /** After each delivery, and daily. */
        @Code(2)
        DELIVERY(1),
        /** Every day. */
        @Code(3)
        DAILY(1),
        /** On one day of the week. */
        @Code(4)
        WEEKLY(7),
        /** On one day of the month, or on the last of a shorter one. */
        @Code(5)
        MONTHLY(31);

        public final int anchorMax;

        Interval(int anchorMax) {
            this.anchorMax = anchorMax;
        }
    }

    /** A schedule as clients set it. */
    public record Timing(
            @Property(value = "The interval.", example = "weekly")
            Interval interval,

            @Property(
                    value = "The day of the week, from Monday, or of the month.",
                    example = "1",
                    min = 1,
                    max = 31,
                    defaultValue = "1")
            int anchor,

            @Property(
                    value = "The whole days that a delivery waits.",
                    example = "7",
                    max = DELAY_DAYS_MAX,
                    defaultValue = "0")
            int delayDays) {
        /** The start of the first day of payouts after {@code nanos}. */
        public long after(long nanos) {
            UtcDay day = UtcDay.at(nanos);
            do {
                day = new UtcDay(day.number() + 1);
            } while (!paysOn(day.date()));
            return day.firstNanos();
        }

        /** The time at which a delivery of {@code nanos} has waited its whole days. */
        public long delayEnd(long nanos) {
            return new UtcDay(UtcDay.at(nanos).number() + delayDays + 1).firstNanos();
        }

        private boolean paysOn(LocalDate date) {
            return switch (interval) {
                case WEEKLY -> date.getDayOfWeek().getValue() == anchor;
                case MONTHLY -> date.getDayOfMonth() == Math.min(anchor, date.lengthOfMonth());
                default -> true;
            };
        }
    }

    /** Minor units that no run pays before {@code untilNanos}. */
    public record Delayed(long untilNanos, long amount) {}

    /** The sellers that have a schedule, in group 0, by their next run. */
    static GroupIndex<Seller> index(Records<Seller.Id, Seller> sellers) {
        return new GroupIndex<>(
                sellers,
                one -> one.schedule().isPresent() ? 0 : GroupIndex.NONE,
                one -> one.schedule().map(PayoutSchedule::nextNanos).orElse(0L));
    }

    /** A copy that runs at {@code nanos} at the latest. */
    public PayoutSchedule dueBy(long nanos, Optional<String> refused) {
        return new PayoutSchedule(timing, Math.min(nextNanos, nanos), delayed, refused);
    }

    /** A copy whose runs leave a further delivery until its delay has ended, as the terms of 0.4.0 have it. */
    public PayoutSchedule delaying(long amount, long nowNanos) {
        Map<Long, Long> byDay = new TreeMap<>();
        delayed.stream().filter(one -> one.untilNanos > nowNanos).forEach(one -> byDay.put(one.untilNanos, one.amount));
        byDay.merge(timing.delayEnd(nowNanos), amount, Long::sum);
        return new PayoutSchedule(
                timing,
                nextNanos,
                byDay.entrySet().stream()
                        .map(day -> new Delayed(day.getKey(), day.getValue()))
                        .toList(),
                refusal);
    }

    /** The payable money that a run leaves. */
    public long delayedAt(long nanos) {
        return delayed.stream()
                .filter(one -> one.untilNanos > nanos)
                .mapToLong(Delayed::amount)
                .sum();
    }

    /**
     * A copy after the payable money of a sale has changed. Format 4 kept no day of delivery, so only a sale that is
     * younger than the delay is known to be in a sum. Money leaves the earliest sums that can have it, and returns to
     * the last, so that nothing is paid early.
     */
    public PayoutSchedule adjusted(long soldNanos, long change, long nowNanos) {
        long earliest = timing.delayEnd(soldNanos);
        if (timing.delayDays == 0 || earliest <= nowNanos) {
            return this;
        }
        List<Delayed> sums = new ArrayList<>();
        long rest = change;
        for (Delayed sum : delayed) {
            boolean isLast = sums.size() == delayed.size() - 1;
            long part = sum.untilNanos >= earliest && (rest < 0 || isLast) ? Math.max(rest, -sum.amount) : 0;
            sums.add(new Delayed(sum.untilNanos, sum.amount + part));
            rest -= part;
        }
        return new PayoutSchedule(timing, nextNanos, List.copyOf(sums), refusal);
    }

    /** A copy after a run. */
    public PayoutSchedule ran(Optional<String> refused, long nowNanos) {
        return new PayoutSchedule(
                timing, refused.isPresent() ? nowNanos + RETRY_NANOS : timing.after(nowNanos), delayed, refused);
    }
}
