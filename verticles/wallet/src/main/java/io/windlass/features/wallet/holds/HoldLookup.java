package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Finds the state of a hold, however old. */
public record HoldLookup(Hold.Id id, Optional<Id128> affinity) implements Lookup<Wallets, HoldDocument> {
    public static HoldLookup of(Catalog catalog, HoldCommand.Target hold) {
        return new HoldLookup(hold.key(), catalog.affinity(hold.tenant(), hold.from()));
    }

    /** Reads those of {@code holds} that exist. */
    public static Plan.Step<Wallets, List<HoldDocument>> read(Catalog catalog, List<HoldCommand.Target> holds) {
        return Plan.each(holds, hold -> Plan.find(catalog.route(hold.tenant(), hold.from()), of(catalog, hold)))
                .map(found -> found.stream().flatMap(Optional::stream).toList());
    }

    @Override
    public void need(Wallets committed) {
        committed.needId(id.account(), id.hold());
        Holds.of(committed).needEnd(id);
    }

    @Override
    public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<HoldDocument> found) {
        return find(committed, now, hold -> Lookup.done(found, hold), Lookup.done());
    }

    /** Gives the hold to {@code found}, or ends as {@code missing}. */
    public Finding<Wallets> find(
            Wallets committed, Moment now, Function<HoldDocument, Finding<Wallets>> found, Finding<Wallets> missing) {
        if (affinity.filter(committed.prefixes::spreads).isPresent()) {
            return new Finding.Found<>(SharedTable.STALE);
        }
        Optional<Hold> open = Holds.of(committed).find(id);
        if (open.isPresent()) {
            return found.apply(HoldDocument.open(open.get(), Hold.Status.HELD, committed, now));
        }
        Optional<HoldClaim> claim = Holds.of(committed).claimOf(id);
        if (claim.isPresent()) {
            Hold.Status status = claim.get().isNew() ? Hold.Status.PENDING : Hold.Status.HELD;
            return found.apply(HoldDocument.open(claim.get().hold(), status, committed, now));
        }
        long last = Holds.of(committed)
                .end(id)
                .map(DecidedId::sequence)
                .orElseGet(() -> committed.sequenceOf(id.account(), id.hold()));
        return last == 0
                ? missing
                : new Finding.Logged<>(
                        last,
                        (state, event, moment) ->
                                asOf(state, event, moment).map(found).orElse(missing));
    }

    private Optional<HoldDocument> asOf(Wallets state, Event<Wallets> event, Moment moment) {
        return event instanceof HoldEvent hold && hold.document(state, moment) instanceof HoldDocument shown
                ? Optional.of(shown)
                : LegsApplied.of(event).flatMap(legs -> legs.document(id, state, moment));
    }
}
