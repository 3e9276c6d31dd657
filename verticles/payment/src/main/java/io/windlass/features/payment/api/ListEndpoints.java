package io.windlass.features.payment.api;

import io.windlass.features.payment.disputes.ListDisputes;
import io.windlass.features.payment.payouts.ListPayouts;
import io.windlass.features.payment.queries.KeptVolume;
import io.windlass.features.payment.queries.ListPayments;
import io.windlass.features.payment.queries.ListWalk;
import io.windlass.features.payment.queries.Listing;
import io.windlass.features.payment.queries.PaymentVolume;
import io.windlass.features.payment.refunds.ListRefunds;
import io.windlass.features.payment.reports.ListProviderEntries;
import io.windlass.features.payment.sellers.ListSellers;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.ListTotals;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;

/** The endpoints that list payments, refunds, disputes, payouts, sellers and a seller's orders. */
final class ListEndpoints {
    static final List<Endpoint<Payments>> ALL = List.of(
            walks(
                    715,
                    "/v1/payments",
                    "Lists payments, newest first",
                    ListPayments.class,
                    ListPayments.PaymentList.class),
            walks(722, "/v1/refunds", "Lists refunds, newest first", ListRefunds.class, ListRefunds.RefundList.class),
            walks(
                    723,
                    "/v1/disputes",
                    "Lists disputes, newest first",
                    ListDisputes.class,
                    ListDisputes.DisputeList.class),
            walks(724, "/v1/payouts", "Lists payouts, newest first", ListPayouts.class, ListPayouts.PayoutList.class),
            StatementAccounts.ENDPOINT,
            walks(
                    737,
                    "/v1/psp/entries",
                    "Lists the provider's entries, newest first",
                    ListProviderEntries.class,
                    ListProviderEntries.ProviderEntryList.class),
            RecordEndpoint.get(
                            761,
                            "/v1/audit/payment-volume",
                            Endpoint.Scope.READ,
                            "Adds up the succeeded payments since a time, by hour and currency")
                    .reads(PaymentVolume.class, PaymentVolume.Volume.class, (asked, request) -> KeptVolume.plan(asked)),
            ListTotals.of(ListSearch.of(
                    RecordEndpoint.get(726, "/v1/sellers", Endpoint.Scope.READ, "Lists sellers by id")
                            .reads(ListSellers.class, ListSellers.SellerList.class, (list, request) -> list),
                    "seller_id",
                    "name")));

    private ListEndpoints() {}

    private static <R, T, L extends Listing<R, T>> Endpoint<Payments> walks(
            int number, String path, String summary, Class<L> listing, Class<? extends Record> page) {
        return RecordEndpoint.get(number, path, Endpoint.Scope.READ, summary)
                .reads(listing, page, (list, request) -> new ListWalk<R, T>(list));
    }
}
