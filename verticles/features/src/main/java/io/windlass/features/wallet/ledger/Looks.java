package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The looks in one partition. Partitions run side by side, so the plan applies the findings. */
final class Looks {
    private final int index;
    private final int first;
    private final List<Look> looks;
    private List<Seen> findings = List.of();

    /** The looks of payers that may have ids without claims. */
    private final List<Look> older = new ArrayList<>();

    Looks(int index, int first, List<Look> looks) {
        this.first = first;
        this.index = index;
        this.looks = looks;
    }

    /**
     * The state of an id in the partition of its payer.
     *
     * @param rival the sequence at which another request has taken it, or 0
     * @param isKept whether the claim is stored
     * @param isComplete whether all ids of the payer were claimed
     */
    private record Seen(long rival, boolean isKept, boolean isComplete) {}

    private record FindClaims(List<IdClaim> claims) implements RowLookup<Wallets, List<Seen>> {
        @Override
        public void need(Wallets committed) {
            for (IdClaim claim : claims) {
                claim.need(committed);
                IdClaim.complete(claim.scope()).need(committed);
            }
        }

        @Override
        public List<Seen> read(Wallets state, Moment now) {
            return claims.stream()
                    .map(
                            claim ->
                                    new Seen(
                                            claim.rival(state),
                                            claim.isKept(state),
                                            IdClaim.complete(claim.scope()).isKept(state)))
                    .toList();
        }
    }

    BoundLookup<Wallets> question() {
        return new FindClaims(
                        looks.stream()
                                .map(look -> look.watched.use.claim(look.payer.name(), first))
                                .toList())
                .into(found -> findings = found);
    }

    private void apply(Look look, Seen seen) {
        Watched watched = look.watched;
        Id128 name = look.payer.name();
        boolean isOwn = index == watched.use.partition() && name.equals(watched.use.owner());
        if (isOwn && seen.rival != 0) {
            watched.isLeft = true;
        } else if (seen.rival != 0) {
            watched.rival = Optional.of(new IdGuard.Rival(index, name, seen.rival));
        } else if (seen.isKept) {
            watched.claimed.add(name);
        }
        if (look.payer.isStriped() && !seen.isComplete) {
            older.add(look);
        }
    }

    int index() {
        return index;
    }

    List<Look> older() {
        return older;
    }

    void applyFindings() {
        for (int i = 0; i < findings.size(); i++) {
            apply(looks.get(i), findings.get(i));
        }
    }

    record Look(Watched watched, IdUse.Payer payer) {}

    /** A use with the findings of the look. */
    static final class Watched {
        final IdUse use;
        final Set<Id128> claimed = new HashSet<>();
        Optional<IdGuard.Rival> rival = Optional.empty();

        /** Whether the deciding partition answers by itself, because it knows the id. */
        boolean isLeft;

        Watched(IdUse use) {
            this.use = use;
        }

        Optional<IdGuard.Rival> rival() {
            return isLeft ? Optional.empty() : rival;
        }
    }
}
