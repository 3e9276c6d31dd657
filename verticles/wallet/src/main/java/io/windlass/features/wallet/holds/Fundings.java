package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the legs of a {@link HoldGroup} whose money a later leg spends in another partition. That
 * partition has to know the amount when it tries its payers, so the edge reads the holds that the
 * group captures beforehand. Used for one request.
 */
public final class Fundings {
    private final int tenant;
    private final List<HoldLeg> legs;
    private final Catalog catalog;
    private final Map<Hold.Id, Hold> holds = new HashMap<>();

    /** {@code legs} have the numbers of their partitions. */
    public Fundings(int tenant, List<HoldLeg> legs, Catalog catalog) {
        this.tenant = tenant;
        this.legs = legs;
        this.catalog = catalog;
    }

    /**
     * Reads the holds, and completes the legs.
     *
     * @param first the number of the group's lowest partition
     */
    public Step<Wallets, List<HoldLeg>> find(int first) {
        Map<Integer, List<Hold.Id>> wanted = new TreeMap<>();
        for (HoldLeg leg : legs) {
            if (leg.op() == HoldLeg.Op.CAPTURE) {
                wanted.computeIfAbsent(leg.from().partition() - first, none -> new ArrayList<>())
                        .add(leg.holdKey(tenant));
            }
        }
        return Plan.readEach(
                        wanted.keySet().stream().mapToInt(index -> index), index -> new FindHolds(wanted.get(index)))
                .map(found -> {
                    found.stream().flatMap(List::stream).forEach(hold -> holds.put(hold.id(), hold));
                    List<HoldLeg> all = new ArrayList<>();
                    for (HoldLeg leg : legs) {
                        all.add(credit(leg)
                                .filter(credit -> isSpent(leg, credit))
                                .map(leg::with)
                                .orElse(leg));
                    }
                    return List.copyOf(all);
                });
    }

    private record FindHolds(List<Hold.Id> ids) implements RowLookup<Wallets, List<Hold>> {
        @Override
        public List<Hold> read(Wallets state, Moment now) {
            Holds holds = Holds.of(state);
            return ids.stream()
                    .flatMap(id -> holds.find(id).or(() -> holds.claimOf(id).map(HoldClaim::hold)).stream())
                    .toList();
        }
    }

    private boolean isSpent(HoldLeg leg, HoldLeg.Funding credit) {
        return credit.to().partition() != leg.from().partition()
                && legs.stream()
                        .filter(later -> later.index() > leg.index())
                        .anyMatch(later -> later.amount() > 0 && later.from().equals(credit.to()));
    }

    /** The credit of the next leg; empty if it has none, or will be refused. */
    private Optional<HoldLeg.Funding> credit(HoldLeg leg) {
        Hold.Id id = leg.holdKey(tenant);
        return switch (leg.op()) {
            case TRANSFER -> Optional.of(new HoldLeg.Funding(leg.to(), leg.amount(), leg.currency(), false));
            case CAPTURE -> Optional.ofNullable(holds.get(id)).flatMap(hold -> capture(leg, hold));
            case HOLD -> {
                Hold placed = Hold.of(leg.transfer(leg.terms().holdId(), tenant), 0, new Moment(0, 0, 0));
                holds.put(id, placed.in(leg.to().partition()));
                yield Optional.empty();
            }
            case VOID -> {
                holds.remove(id);
                yield Optional.empty();
            }
        };
    }

    private Optional<HoldLeg.Funding> capture(HoldLeg leg, Hold hold) {
        int currency = hold.terms().currency();
        Optional<Long> amount = leg.terms().part().isEmpty()
                ? Optional.of(hold.remaining())
                : catalog.byCode().values().stream()
                        .filter(money -> money.number() == currency)
                        .findAny()
                        .map(money ->
                                Amounts.positive("amount", leg.terms().part(), money) instanceof Read.Good<Long> good
                                        ? good.value()
                                        : 0L);
        if (amount.filter(units -> units > 0 && units <= hold.remaining()).isEmpty()) {
            return Optional.empty();
        }
        holds.put(hold.id(), hold.less(amount.get(), 0));
        HoldLeg.Side to = hold.hasReceiver() ? new HoldLeg.Side(hold.terms().to(), hold.partition()) : leg.to();
        return Optional.of(new HoldLeg.Funding(to, amount.get(), currency, hold.hasReceiver()));
    }
}
