package io.windlass.features.payment.state;

import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.table.TableSource;
import java.util.Locale;
import java.util.Optional;

/** The risk check: rules that reject a payment at once, then the review by an outside service. */
public final class Risks {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    public final Records<Integer, RiskRules> rules;
    public final Records<Payment.Id, RiskReview> reviews;
    public final SortedRecords<RiskReview> reviewsByTime;
    final Records<BuyerId, Velocity> velocities;
    private final Serials serials;

    /** Names a buyer. */
    record BuyerId(int tenant, String buyer) {}

    /** The number of payments that a buyer opened in the hour from {@code startNanos}. */
    record Velocity(BuyerId id, long startNanos, int payments) {
        static final RecordTable<BuyerId, Velocity> ROWS =
                RecordTable.of("payment-velocities", BuyerId.class, Velocity.class);
    }

    Risks(TableSource source, Serials serials) {
        this.serials = serials;
        this.rules = RiskRules.ROWS.in(source);
        this.reviews = RiskReview.ROWS.in(source);
        this.reviewsByTime = reviews.sortedBy(one -> one.retry().nextNanos());
        this.velocities = Velocity.ROWS.in(source);
    }

    /** The name of the first rule that a new payment breaks. */
    public Optional<String> brokenRule(Payment payment) {
        return rules.find(payment.id().tenant()).flatMap(found -> brokenRule(found, payment));
    }

    private Optional<String> brokenRule(RiskRules active, Payment payment) {
        if (active.blocks(payment.buyer().buyer())) {
            return Optional.of("blocked_buyers");
        }
        if (active.amountLimits().stream().anyMatch(limit -> limit.isExceeded(payment.money(), payment.amount()))) {
            return Optional.of("amount_limits");
        }
        return active.paymentsPerHour()
                .filter(max -> velocityWith(payment).payments > max)
                .map(max -> "payments_per_hour");
    }

    /** Counts a new payment, and starts its review if there is a service. Called by events only. */
    public void admit(Payment payment) {
        Optional<RiskRules> active = rules.find(payment.id().tenant());
        if (active.flatMap(RiskRules::paymentsPerHour).isPresent()) {
            velocities.put(velocityWith(payment));
        }
        active.flatMap(RiskRules::serviceUrl)
                .map(url -> new RiskReview(payment.id(), url, Retry.now(payment.createdAtNanos())))
                .ifPresent(reviews::put);
    }

    /** Ends the review of a payment, and returns whether it had one. Called by events only. */
    public boolean endReview(Payment.Id id) {
        boolean isInReview = reviews.contains(id);
        if (isInReview) {
            reviews.remove(id);
        }
        return isInReview;
    }

    private Velocity velocityWith(Payment payment) {
        String buyer = payment.buyer().buyer();
        BuyerId id = new BuyerId(payment.id().tenant(), serials.isRevised() ? buyer.toLowerCase(Locale.ROOT) : buyer);
        long now = payment.createdAtNanos();
        return velocities
                .find(id)
                .filter(hour -> now - hour.startNanos < HOUR_NANOS)
                .map(hour -> new Velocity(id, hour.startNanos, hour.payments + 1))
                .orElse(new Velocity(id, now, 1));
    }
}
