package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Questions about settlements and reconciliations. */
public sealed interface BookQuestion extends Question<Payments> {
    /** The entries of a day. */
    record Entries(List<SettlementItem> entries) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.number("entries", entries.size());
        }
    }

    /** Asks for the mismatches of a reconciliation. */
    record ListMismatches(int tenant, String reconciliationId, long after) implements BookQuestion {
        static final int PAGE = 1_000;

        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed
                            .reconciliations
                            .kept
                            .find(new Reconciliation.Id(tenant, reconciliationId))
                            .map(found -> new Mismatches(all(committed, found.count()))),
                    PaymentRejection.RECONCILIATION_NOT_FOUND);
        }

        private List<Mismatch> all(Payments committed, int count) {
            return committed
                    .archive()
                    .readEach(
                            LongStream.rangeClosed(after + 1, Math.min(count, after + PAGE))
                                    .mapToObj(number -> new Mismatch.Id(tenant, reconciliationId, number))
                                    .toList(),
                            id -> committed.reconciliations.mismatches.get(id));
        }
    }

    /** The mismatches of a reconciliation. */
    record Mismatches(List<Mismatch> mismatches) implements Document {
        @Override
        public void write(DocumentWriter out) {
            out.number("mismatches", mismatches.size());
        }
    }

    /** Asks for a reconciliation. */
    record ShowReconciliation(Reconciliation.Id id) implements BookQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            return Finding.found(
                    committed.reconciliations.all.find(id).map(one -> shown(committed, one)),
                    PaymentRejection.RECONCILIATION_NOT_FOUND);
        }
    }

    /** Lists the reconciliations of a tenant. */
    record ListReconciliations(
            @Tenant int tenant,

            @Pages.Limit int limit,

            @Pages.NumberCursor Optional<String> cursor) implements BookQuestion {
        @Override
        public Finding<Payments> ask(Payments committed, Moment now) {
            List<Reconciliation> found = committed.reconciliations.byTenant.descending(
                    tenant, cursor.map(Long::parseLong).orElse(Long.MAX_VALUE), limit + 1);
            Optional<String> next = found.stream().skip(limit).findFirst().map(one -> Long.toString(one.sequence()));
            return new Finding.Found<>(Answer.done(new ReconciliationList(
                    found.stream()
                            .limit(limit)
                            .map(one -> shown(committed, one))
                            .toList(),
                    next)));
        }
    }

    /** A page of reconciliations. */
    record ReconciliationList(
            @Property("The reconciliations, newest first.") List<Reconciliation.Shown> reconciliations,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    /** An upload stores its mismatches in parts, and may be interrupted. Before format 4 it stored only the first. */
    private static Reconciliation.Shown shown(Payments committed, Reconciliation one) {
        boolean isIncomplete = one.stage() == Reconciliation.Stage.FINISHED
                && !one.isEndedRun()
                && committed.serials.wasRevised(one.sequence())
                && committed.reconciliations.kept.get(one.id()).count()
                        < one.counts().mismatches();
        return isIncomplete
                ? new Reconciliation.Shown(one.id(), one.counts(), one.day().date(), Reconciliation.Stage.PROVIDER)
                : one.shown();
    }
}
