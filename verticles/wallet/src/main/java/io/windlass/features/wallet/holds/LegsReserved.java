package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * The result of a successful try of a {@link GroupPart}.
 *
 * @param postings the accounts whose held or incoming amount has grown
 * @param created the holds that the legs will place
 * @param claimed the existing holds that the legs will capture or void
 * @param owed the amounts that receivers in other partitions have yet to reserve
 */
record LegsReserved(List<Posting> postings, List<Hold> created, List<Hold.Id> claimed, List<Owed> owed) {
    /** The result of a try that was refused. */
    static final LegsReserved NONE = new LegsReserved(List.of(), List.of(), List.of(), List.of());

    void evolve(Wallets state, GroupPart part, Moment moment) {
        postings.forEach(posting -> state.post(posting, moment.sequence()));
        created.forEach(hold -> Holds.of(state).claimNew(hold, moment));
        claimed.forEach(Holds.of(state)::claim);
        part.branches().forEach(TccGroups.of(state)::keep);
        Holds.of(state).keep(part);
    }
}
