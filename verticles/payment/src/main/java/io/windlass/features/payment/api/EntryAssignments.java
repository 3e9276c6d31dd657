package io.windlass.features.payment.api;

import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.reports.EntryCommand.AssignEntry;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.rule.Moment;

/** The endpoint that assigns open entries. The tenants of one account may be in different partitions. */
final class EntryAssignments {
    static final Endpoint<Payments> ENDPOINT = RecordEndpoint.post(
                    740,
                    "/v1/psp/entries/assign",
                    Endpoint.Scope.OPERATE,
                    "Assigns an open entry to an order or a seller")
            .serves(
                    AssignEntry.class,
                    form -> new Verb.Run<>(
                            RecordEndpoint.result(ProviderEntry.Shown.class),
                            request -> Read.good(plan(form.read(request), request))));

    private EntryAssignments() {}

    private static Plan<Payments> plan(AssignEntry assign, Request request) {
        Verb.Intent<Payments> intent = Home.intent(request.tenant(), assign);
        if (assign.otherTenant()) {
            return partitions -> Plan.submit(intent);
        }
        return partitions -> Plan.readAll(partitions, new IsBookedByOther(assign.id()))
                .then(all ->
                        all.contains(true) ? Plan.refuse(PaymentRejection.ENTRY_OF_OTHER_TENANT) : Plan.submit(intent));
    }

    private record IsBookedByOther(ProviderEntry.Id id) implements RowLookup<Payments, Boolean> {
        @Override
        public Boolean read(Payments committed, Moment now) {
            return committed.entries.isBookedByNeighbour(id);
        }
    }
}
