package io.windlass.server.simulation.payment;

import io.windlass.features.payment.PaymentFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.PageVisits;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.Stage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The connection between the payment provider and the node. It loses, duplicates, delays and
 * reorders messages, and loses answers too.
 */
final class ProviderPost {
    private static final String NOTICES = "POST /v1/psp/sandbox/webhooks";
    private static final long LOOK_NANOS = 250 * Scheduler.MILLI;
    private static final long WAY_NANOS_MAX = 6 * Scheduler.SECOND;

    /** A call whose receiver has ended gets no answer. */
    private static final long TIMEOUT_NANOS = 30 * Scheduler.SECOND;

    private static final CallResult LOST = CallResult.failed("lost");

    private final Scheduler scheduler;
    private final Chance chance;
    private final Stage stage;
    private final PaymentFeature payments;
    private final List<Feature<?>> features;
    private final PageVisits visits;

    /** The time-outs of the calls that have no result yet. */
    private final Map<Letter, Long> onTheWay = new HashMap<>();

    private record Letter(Life sender, String id) {}

    ProviderPost(Chance chance, Stage stage, PaymentFeature payments, List<Feature<?>> features, PageVisits visits) {
        this.scheduler = stage.scheduler();
        this.chance = chance;
        this.stage = stage;
        this.payments = payments;
        this.features = features;
        this.visits = visits;
    }

    /** Starts polling for messages. */
    void begin() {
        for (int i = 0; i < visits.partitions(); i++) {
            stage.site().serving(i).ifPresent(this::look);
        }
        scheduler.after(LOOK_NANOS, this::begin);
    }

    private void look(Life life) {
        features.forEach(feature -> life.post(here -> send(life, here, feature)));
    }

    private <S> void send(Life life, Partition here, Feature<S> feature) {
        here.ask(
                feature,
                (rows, now) -> {
                    send(life, feature.read(rows, () -> built(feature, rows)), feature);
                    return new Finding.Found<>(Answer.done(out -> {}));
                },
                done -> {});
    }

    private <S> List<Effect<S>> built(Feature<S> feature, S rows) {
        return OptionalParts.effects(feature, rows, Deadlines.at(stage.epochNanos())).stream()
                .map(one -> new Effect<>(one.id(), one.call(), one.then()))
                .toList();
    }

    private <S> void send(Life life, List<Effect<S>> effects, Feature<S> feature) {
        for (Effect<S> effect : effects) {
            Letter id = new Letter(life, feature.name() + " " + effect.id());
            if (onTheWay.getOrDefault(id, 0L) <= scheduler.now()) {
                onTheWay.put(id, scheduler.now() + TIMEOUT_NANOS);
                carry(effect.call(), result -> {
                    onTheWay.remove(id);
                    life.post(there -> there.submit(feature, effect.then().apply(result), reply -> {}));
                });
            }
        }
    }

    /** Delivers a message once, twice or never; reports one result. */
    private void carry(OutboundCall call, Consumer<CallResult> then) {
        boolean isLost = chance.percent(25);
        boolean isHeard = chance.percent(75);
        if (!isLost && call instanceof HttpCall letter) {
            if (chance.percent(25)) {
                scheduler.after(chance.nanos(WAY_NANOS_MAX), () -> deliver(letter, again -> {}));
            }
            scheduler.after(
                    chance.nanos(WAY_NANOS_MAX), () -> deliver(letter, result -> then.accept(isHeard ? result : LOST)));
        } else {
            CallResult result = isLost ? LOST : CallResult.of(200, JsonMembers.NONE);
            scheduler.after(chance.nanos(WAY_NANOS_MAX), () -> then.accept(result));
        }
    }

    private void deliver(HttpCall letter, Consumer<CallResult> then) {
        visits.open(
                payments,
                NOTICES,
                new PageVisits.Visit(stage.epochNanos(), Map.of(), letter.headers(), letter.body()),
                page -> then.accept(page.map(one -> CallResult.of(one.status(), JsonMembers.NONE))
                        .orElse(LOST)));
    }
}
