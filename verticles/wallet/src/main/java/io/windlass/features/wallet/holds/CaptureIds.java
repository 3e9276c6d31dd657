package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/** Lets an id capture a hold once, alone or as a leg. Both are decided in the partition of the hold. */
final class CaptureIds {
    private CaptureIds() {}

    /** The sequence at which a request to the hold of a capturing leg has used the id, or 0. */
    static long usedAlone(Wallets state, int tenant, CommandId id, HoldLeg leg) {
        return leg.op() == HoldLeg.Op.CAPTURE ? state.lookUp(leg.holdKey(tenant).scope(), id.value()) : 0;
    }

    /** The sequence at which a group with the id has claimed the hold, or 0. */
    static long usedAsLeg(Wallets state, Hold.Id hold, CommandId id) {
        return state.lookUp(IdClaim.Scope.CAPTURING_GROUPS.of(hold.scope()), id.value());
    }

    /** Logs the successful run of {@code legs} with claims for their captures in this partition. */
    static Outcome<Wallets> claiming(
            Event<Wallets> event, Wallets state, int tenant, CommandId id, List<HoldLeg> legs, int partition) {
        List<IdClaim> claims = legs.stream()
                .filter(leg -> leg.op() == HoldLeg.Op.CAPTURE && leg.from().partition() == partition)
                .map(leg -> leg.holdKey(tenant))
                .distinct()
                .filter(hold -> usedAsLeg(state, hold, id) == 0)
                .map(hold -> new IdClaim(
                        IdClaim.Scope.CAPTURING_GROUPS.of(hold.scope()), id.value(), hold.account(), partition))
                .toList();
        Outcome.Logged<Wallets> logged = new Outcome.Logged<>(List.of(event));
        return claims.isEmpty() ? logged : logged.preferablyWith(new IdsClaimed(new ClaimIds(claims)));
    }
}
