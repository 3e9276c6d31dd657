package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Ids were taken for requests whose outcomes are stored elsewhere; see {@link IdClaim}. */
@Message(value = 0x01C0, format = Note.FORMAT)
public record IdsClaimed(ClaimIds cause) implements WalletEvent, RecordEvent<Wallets> {
    /** The claim of an id, if {@code event} has stored one. */
    public static Optional<IdClaim> find(Event<Wallets> event, Id128 scope, Id128 id) {
        return event instanceof IdsClaimed claimed
                ? claimed.cause.claims().stream()
                        .filter(claim ->
                                claim.scope().equals(scope) && claim.id().equals(id))
                        .findFirst()
                : Optional.empty();
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        cause.claims().forEach(claim -> state.decide(claim.row(moment)));
    }
}
