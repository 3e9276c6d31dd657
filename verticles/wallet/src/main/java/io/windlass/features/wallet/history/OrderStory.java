package io.windlass.features.wallet.history;

import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldLookup;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the present to the payments of a reference: the reversed sum of each leg, and the state of each hold. */
record OrderStory(Map<Reversal.Id, Long> reversed, Map<Hold.Id, HoldDocument> holds) {
    static final OrderStory NONE = new OrderStory(Map.of(), Map.of());

    /** The partition that pays the reversals of a leg has their sum; the others have an earlier one, or none. */
    static Plan.Step<Wallets, OrderStory> read(List<PaymentLookup.Hit> hits, Catalog catalog, int partitions) {
        List<Reversal.Id> legs = hits.stream()
                .map(PaymentLookup.Hit::payment)
                .flatMap(payment -> payment.legs().stream().map(payment::reversalsOf))
                .toList();
        OrderStory story = new OrderStory(new HashMap<>(), new HashMap<>());
        return Plan.readAll(legs.isEmpty() ? 0 : partitions, new ReversedSums(legs))
                .then(parts -> {
                    for (List<Long> sums : parts) {
                        for (int i = 0; i < legs.size(); i++) {
                            story.reversed.merge(legs.get(i), sums.get(i), Math::max);
                        }
                    }
                    return HoldLookup.read(
                            catalog,
                            hits.stream().flatMap(hit -> hit.holds().stream()).toList());
                })
                .map(found -> {
                    found.forEach(one -> story.holds.put(one.hold().id(), one));
                    return story;
                });
    }

    private record ReversedSums(List<Reversal.Id> legs) implements RowLookup<Wallets, List<Long>> {
        @Override
        public List<Long> read(Wallets state, Moment now) {
            return RowNotFetchedException.readEach(
                    legs, id -> state.reversals().of(id).amount());
        }
    }

    /** The reversed sum of the leg at {@code place} of a payment that has moved money. */
    Optional<String> reversedOf(Transaction payment, int place) {
        if (!payment.hasMoved()) {
            return Optional.empty();
        }
        Transaction.Part leg = payment.legs().get(place);
        return Optional.ofNullable(reversed.get(payment.reversalsOf(leg))).map(leg.money()::format);
    }

    Stream<HoldDocument> holdsOf(PaymentLookup.Hit hit) {
        return hit.holds().stream().flatMap(hold -> Stream.ofNullable(holds.get(hold.key())));
    }
}
