package io.windlass.features.payment.risk;

import io.windlass.features.payment.queries.ListPayments;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.RiskReview;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Map;

/** The requests that ask a risk service for its decision. */
public record RiskCalls(RiskReview review) {
    /** The field for which the password of the service is sealed. */
    static final String URL = "risk url";

    private static final int AT_ONCE = 100;

    /** The requests to risk services that are due. */
    public static List<Effect<Payments>> effects(Payments committed, Deadlines deadlines) {
        return committed.risks.reviewsByTime.due(deadlines, AT_ONCE).stream()
                .map(review -> new RiskCalls(review).effect(committed))
                .toList();
    }

    private Effect<Payments> effect(Payments committed) {
        String body = JsonText.of(ListPayments.ListedPayment.of(committed, committed.payment(review.id())));
        return new Effect<>(
                "review " + review.id() + "/" + review.retry().attempts(),
                () -> new HttpCall(
                        "POST",
                        committed.settings().sealing().openPassword(review.id().tenant(), URL, review.url()),
                        Map.of("Content-Type", "application/json"),
                        body,
                        review.id().tenant()),
                this::note);
    }

    private RiskCommand note(CallResult result) {
        if (result.isGone()) {
            return note(RiskReview.Decision.REJECT, result.words());
        }
        if (!result.isSuccess()) {
            RiskCommand.NoteReview failure = note(RiskReview.Decision.NONE, result.words());
            return result.retryAfterSeconds() > 0
                    ? new RiskCommand.DeferReview(failure, result.retryAfterSeconds())
                    : failure;
        }
        return switch (result.members().text("decision").orElse("")) {
            case "approve" -> note(RiskReview.Decision.APPROVE, "approved");
            case "reject" ->
                note(RiskReview.Decision.REJECT, result.members().text("reason").orElse("rejected"));
            default -> note(RiskReview.Decision.NONE, "no decision");
        };
    }

    private RiskCommand.NoteReview note(RiskReview.Decision decision, String reason) {
        return new RiskCommand.NoteReview(
                review.id(), review.retry().attempts(), decision, Payment.Attempt.shortened("risk service: " + reason));
    }
}
