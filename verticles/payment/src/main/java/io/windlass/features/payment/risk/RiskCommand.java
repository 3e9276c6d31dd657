package io.windlass.features.payment.risk;

import io.windlass.base.wire.Urls;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.RiskReview;
import io.windlass.features.payment.state.RiskRules;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Commands of the risk check. */
public sealed interface RiskCommand extends PaymentCommand {
    /** Replaces the risk rules of a tenant. */
    @Message(value = 0x0716, format = 2)
    record PutRiskRules(RiskRules rules) implements RiskCommand, Edit<Payments>, AddsRows {
        @Override
        public Growth growth(Payments state) {
            return Growth.CHANGE;
        }

        @Override
        public Optional<Document> edited(Payments state) {
            int tenant = rules.tenant();
            return Optional.of(state.risks
                    .rules
                    .find(tenant)
                    .orElse(RiskRules.none(tenant))
                    .masked());
        }

        /** Checks the limits: one with a misspelt currency would let every payment pass. */
        public static Read<PutRiskRules> of(RiskRules rules, Request request, Sealing sealing) {
            for (int i = 0; i < rules.amountLimits().size(); i++) {
                RiskRules.AmountLimit limit = rules.amountLimits().get(i);
                String field = "amount_limits/" + i;
                Read<Long> units = Denomination.of(request, field + "/currency", limit.currency())
                        .then(money -> money.units(field + "/amount", limit.amount()));
                if (units instanceof Read.Bad<Long> bad) {
                    return new Read.Bad<>(bad.why());
                }
            }
            return rules.serviceUrl().filter(Urls::hasMask).isPresent()
                    ? Read.bad(FieldType.INVALID_FIELD, "service_url", Urls.maskRefusal("service_url"))
                    : Read.good(new PutRiskRules(
                            rules.withUrl(url -> sealing.sealPassword(rules.tenant(), RiskCalls.URL, url))));
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<RiskRules> before = state.risks.rules.find(rules.tenant());
            return before.equals(Optional.of(rules))
                    ? PaymentCommand.done(rules.masked())
                    : Outcome.logged(new RiskEvent.RiskRulesPut(this, before.isEmpty()));
        }
    }

    /** Records an answer of the risk service. Sent by the node. */
    @Message(value = 0x0717, format = 2)
    record NoteReview(Payment.Id id, int attempt, RiskReview.Decision decision, String result) implements RiskCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            boolean isAwaited = state.risks
                    .reviews
                    .find(id)
                    .filter(review -> review.retry().attempts() == attempt)
                    .isPresent();
            return isAwaited ? Outcome.logged(new RiskEvent.ReviewNoted(this)) : PaymentCommand.nothing();
        }
    }

    /** Records an answer of the risk service that has {@code Retry-After}. Sent by the node. */
    @Message(value = 0x072C, format = 3)
    record DeferReview(NoteReview failure, long pauseSeconds) implements RiskCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Outcome<Payments> plain = failure.decide(state, moment);
            return plain instanceof Outcome.Logged<Payments>
                    ? Outcome.logged(new RiskEvent.ReviewDeferred(this))
                    : plain;
        }
    }
}
