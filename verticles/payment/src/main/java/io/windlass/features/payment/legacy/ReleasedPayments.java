package io.windlass.features.payment.legacy;

import io.windlass.features.payment.charges.SalePostings;
import io.windlass.features.payment.claims.ClaimPostings;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.payouts.PayoutEvent;
import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.Fees;
import io.windlass.features.payment.reconciliation.BookCommand;
import io.windlass.features.payment.reconciliation.BookEvent;
import io.windlass.features.payment.refunds.RefundEvent;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.reports.EntryEvent;
import io.windlass.features.payment.reports.ReportEvent;
import io.windlass.features.payment.sellers.SellerEvent;
import io.windlass.features.payment.state.HolderEntries;
import io.windlass.features.payment.state.PaymentSums;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.results.ReleasedRules;

/** Lists the released rules that replace today's for events without results. */
public final class ReleasedPayments {
    private ReleasedPayments() {}

    public static ReleasedRules<Payments> rules() {
        return new ReleasedRules<Payments>()
                .deciding(EntryCommand.NoteEntries.class, ReleasedEntries::decide)
                .computing(EntryEvent.EntriesNoted.class, EntryEvent.EntriesNoted::book)
                .computing(ReportEvent.FeedPageNoted.class, ReleasedEntries::replayPage)
                .computing(ReportEvent.ReportsNoted.class, ReleasedEntries::replayReports)
                .computing(SellerEvent.SellerPut.class, ReleasedSales::replayTerms)
                .replacing(Fees.class, today -> new ReleasedFees())
                .replacing(PaymentSums.class, today -> new ReleasedSums())
                .replacing(ClaimPostings.class, ReleasedClaims::new)
                .replacing(HolderEntries.class, ReleasedHolderEntries::new)
                .replacing(Refunds.class, ReleasedRefunds::new)
                .replacing(SalePostings.class, ReleasedSales::new)
                .replacing(Payouts.class, ReleasedPayouts::new)
                .deciding(PayoutCommand.PayOut.class, ReleasedPayouts::decidePayOut)
                .computing(PayoutEvent.PayoutNoted.class, ReleasedPayouts::replayAnswer)
                .deciding(PayoutCommand.EndPayout.class, ReleasedPayouts::decideEnd)
                .computing(PayoutEvent.PayoutStopped.class, ReleasedPayouts::replayStop)
                .computing(PayoutEvent.ScheduleRan.class, ReleasedPayouts::replayRun)
                .computing(SellerEvent.PayoutsScheduled.class, ReleasedPayouts::replaySchedule)
                .deciding(BookCommand.Resolve.class, EarlyCorrections::decide)
                .computing(BookEvent.Corrected.class, EarlyCorrections::replayRest)
                .computing(RefundEvent.RefundNoted.class, ReleasedRefunds::replayAnswer)
                .computing(BookEvent.Resolved.class, EarlyCorrections::replay);
    }
}
