package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Stores all claims, or none if another request has taken one of their ids. */
@Message(value = 0x0140, format = Note.FORMAT)
public record ClaimIds(List<IdClaim> claims) implements WalletCommand {
    private static final int CLAIM_BYTES = 160;

    /**
     * The claims of a group's id for its other {@code payers}. A group of format 2 has none.
     *
     * @param first its first leg, under whose payer the outcome is stored
     */
    public static ClaimIds ofGroup(Transfer first, Stream<Id128> payers, Moment moment) {
        Id128 owner = first.from().name();
        return new ClaimIds(payers.filter(payer -> first.note().hasDetails() && !payer.equals(owner))
                .map(payer -> new IdClaim(payer, first.id().value(), owner, moment.partition()))
                .toList());
    }

    @Override
    public int bytes() {
        return CLAIM_BYTES * claims.size();
    }

    @Override
    public long touch(Wallets state) {
        long touched = 0;
        for (IdClaim claim : claims) {
            touched += claim.need(state);
        }
        return touched;
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        if (rival(state) != 0) {
            return WalletCommand.refused(WalletRejection.IDEMPOTENCY_MISMATCH);
        }
        return missing(state).map(Outcome::logged).orElseGet(() -> Outcome.answered(Answer.done()));
    }

    /**
     * Decides a request that needs these claims in its own partition. They are logged in the same
     * frame as its outcome; an id that is taken recalls the request that has it.
     */
    public Outcome<Wallets> before(Wallets state, Supplier<Outcome<Wallets>> request) {
        long rival = rival(state);
        if (rival != 0) {
            return new Outcome.Recalled<>(rival);
        }
        Outcome<Wallets> outcome = request.get();
        return outcome instanceof Outcome.Logged<Wallets> logged
                ? missing(state).map(logged::behind).orElse(logged)
                : outcome;
    }

    private long rival(Wallets state) {
        return claims.stream().mapToLong(claim -> claim.rival(state)).max().orElse(0);
    }

    private Optional<Event<Wallets>> missing(Wallets state) {
        List<IdClaim> missing = claims.stream()
                .filter(claim -> !claim.isKept(state))
                .map(claim -> claim.last(state))
                .distinct()
                .toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of(new IdsClaimed(new ClaimIds(missing)));
    }

    /** The first free one of the two claims that lead to a capture; {@code claim} has its payer. */
    public static ClaimIds ofCapture(IdClaim claim, Wallets state) {
        return new ClaimIds(Stream.of(IdClaim.Scope.CAPTURES, IdClaim.Scope.AMBIGUOUS_CAPTURES)
                .map(scope -> new IdClaim(scope.of(claim.scope()), claim.id(), claim.owner(), claim.partition()))
                .filter(one -> one.rival(state) == 0)
                .limit(1)
                .toList());
    }
}
