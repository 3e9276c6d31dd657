package io.windlass.features.payment.legacy;

import io.windlass.features.payment.charges.SalePostings;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.sellers.SellerEvent;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.PayoutSchedule;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeTransfer;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Deliveries up to format 4. Their money was payable at once, and the schedule kept the delayed sums. */
final class ReleasedSales extends SalePostings {
    ReleasedSales(SalePostings today) {
        super(today);
    }

    /** A change of a seller froze no rate for older orders. */
    static void replayTerms(SellerEvent.SellerPut event, Payments state, Moment moment) {
        SellerCommand.PutSeller put = event.cause();
        if (event.isNew()) {
            event.compute(state, moment);
            return;
        }

        if (!put.stripeAccount().equals(StripeTransfer.destination(state, put.id()))) {
            state.destinations.put(new StripeTransfer.Destination(put.id(), put.stripeAccount()));
        }
        state.sellers.put(state.seller(put.id()).withTerms(put.name(), put.fee(), Optional.empty()));
    }

    @Override
    public void deliver(Order order) {
        makePayable(
                order,
                payment.hasRates() ? order.rate() : state.seller(payment, order).fee());
    }

    @Override
    protected PayoutSchedule afterDelivery(Seller seller, PayoutSchedule schedule, long amount) {
        PayoutSchedule.Timing timing = schedule.timing();
        long now = moment.timeNanos();
        if (timing.delayDays() == 0) {
            return timing.interval() == PayoutSchedule.Interval.DELIVERY
                    ? new PayoutSchedule(timing, now, schedule.delayed(), schedule.refusal())
                    : schedule;
        }

        return schedule.delaying(amount, now);
    }
}
