package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.SpendableFunds;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds back a new group while a payer outside its coordinator's partition lacks only money in flight. It reserves
 * nothing meanwhile, and its id stays free also in format 4.
 */
final class RemotePayers {
    private final Transfer first;
    private final int coordinator;
    private final Map<Id128, Long> needs = new HashMap<>();
    private final Map<Integer, List<Id128>> byPartition = new TreeMap<>();

    /** {@code routes} has one for each leg. */
    RemotePayers(List<Transfer> legs, List<Route> routes, int partitions) {
        this.first = legs.get(0);
        this.coordinator = routes.get(0).deciding().partition(partitions).orElseThrow();
        Map<Id128, Long> debits = new HashMap<>();
        for (int i = 0; i < legs.size(); i++) {
            Transfer leg = legs.get(i);
            int home = routes.get(i).deciding().partition(partitions).orElseThrow();
            long debit = debits.merge(leg.from().name(), leg.amount(), Long::sum);
            debits.merge(leg.to().name(), -leg.amount(), Long::sum);
            if (home != coordinator && debit > 0) {
                needs.merge(leg.from().name(), debit, Math::max);
                byPartition
                        .computeIfAbsent(home, any -> new ArrayList<>())
                        .add(leg.from().name());
            }
        }
    }

    Step<Wallets, Answer> await() {
        return needs.isEmpty()
                ? Plan.done(Plan.OK)
                : SpendableFunds.read(first.tenant(), byPartition)
                        .then(all ->
                                all.stream().anyMatch(this::lacksMoneyInFlight) ? retryIfNew() : Plan.done(Plan.OK));
    }

    private boolean lacksMoneyInFlight(SpendableFunds funds) {
        long lacking = needs.get(funds.account()) - funds.available();
        return lacking > 0 && lacking <= funds.inFlight();
    }

    /** A repeated group gets its recorded answer, and must not wait for the money that it holds itself. */
    private Step<Wallets, Answer> retryIfNew() {
        return Plan.read(
                        Route.at(coordinator),
                        new FindUse(first.from().name(), first.id().value()))
                .then(sequence -> sequence == 0 ? Plan.retry(this::await, Unavailable.IN_FLIGHT) : Plan.done(Plan.OK));
    }

    record FindUse(Id128 payer, Id128 id) implements RowLookup<Wallets, Long> {
        @Override
        public Long read(Wallets state, Moment now) {
            return state.lookUp(payer, id);
        }

        /** Whether any partition knows the id. */
        Step<Wallets, Boolean> inAny(int partitions) {
            return Plan.readAll(partitions, this).map(uses -> uses.stream().anyMatch(sequence -> sequence != 0));
        }
    }
}
