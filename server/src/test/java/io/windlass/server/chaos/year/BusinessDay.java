package io.windlass.server.chaos.year;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A day on which the business is open. Customers are numbered in the order in which they join.
 *
 * @param opening the date of the first day
 * @param number the days since then
 * @param stride the days from one business day to the next
 * @param cohort the number of customers who join on each
 */
record BusinessDay(LocalDate opening, int number, int stride, int cohort) {
    static final int YEAR = 365;

    /** Keys, holds and messages must last from one business day to the next. */
    static final int STRIDE_MAX = 14;

    private static final int CUSTOMER_DAYS = 45;

    /** The business day that comes {@code count} after this one. */
    BusinessDay plus(int count) {
        return new BusinessDay(opening, number + count * stride, stride, cohort);
    }

    LocalDate date() {
        return opening.plusDays(number);
    }

    /** The time at which the day's work begins. */
    Instant noon() {
        return date().atTime(12, 0).toInstant(ZoneOffset.UTC);
    }

    /** The twelfth of the year, from 1. */
    int month() {
        return 1 + Math.floorDiv(number * 12, YEAR);
    }

    boolean beginsMonth() {
        return plus(-1).month() != month();
    }

    /** The number of customers who have joined before this day. */
    int earlierCustomers() {
        return Math.max(0, number / stride * cohort);
    }

    List<Integer> joining() {
        return joinedSince(this);
    }

    /** The customers who have joined, also today, and do not leave today. */
    List<Integer> present() {
        return joinedSince(plus(1 - CUSTOMER_DAYS / stride));
    }

    List<Integer> leaving() {
        return plus(-CUSTOMER_DAYS / stride).joining();
    }

    private List<Integer> joinedSince(BusinessDay first) {
        return IntStream.range(first.earlierCustomers(), plus(1).earlierCustomers())
                .boxed()
                .toList();
    }
}
