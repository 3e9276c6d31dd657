package io.windlass.features.wallet.ids;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The looks in one partition. Partitions run side by side, so the plan applies the findings. */
final class Looks {
    private final int index;
    private final int first;
    private final List<Look> looks;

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
     * @param isComplete whether all ids of the payer were claimed, and this one was not used before a split
     */
    record Seen(long rival, boolean isKept, boolean isComplete) {}

    /** A claim that the edge wants, and the transfer by which it has chosen the partition. */
    private record Wanted(
            IdClaim claim,
            Optional<Transfer> routedBy,
            @Since(5) Optional<Id128> affinity) {
        boolean isMisrouted(Wallets state) {
            return affinity.filter(state.prefixes::spreads).isPresent()
                    || (routedBy.isPresent() && state.stripes().isMisrouted(routedBy.get(), claim.partition()));
        }

        Seen seen(Wallets state) {
            long used = state.sequenceOf(claim.scope(), claim.id());
            boolean isInherited = used != 0 && state.heritage().isInherited(used);
            return new Seen(
                    claim.rival(state),
                    claim.isKept(state),
                    !isInherited && IdClaim.complete(claim.scope()).isKept(state));
        }
    }

    /** Refuses an edge that is behind: its claim would bar the same request, rightly routed. */
    private record FindClaims(List<Wanted> all) implements Lookup<Wallets, List<Seen>> {
        @Override
        public void need(Wallets committed) {
            for (Wanted wanted : all) {
                wanted.claim.need(committed);
                IdClaim.complete(wanted.claim.scope()).need(committed);
            }
        }

        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<List<Seen>> found) {
            return all.stream().anyMatch(wanted -> wanted.isMisrouted(state))
                    ? new Finding.Found<>(SharedTable.STALE)
                    : Lookup.done(
                            found,
                            all.stream().map(wanted -> wanted.seen(state)).toList());
        }
    }

    Lookup<Wallets, List<Seen>> lookup() {
        return new FindClaims(looks.stream().map(this::wanted).toList());
    }

    private Wanted wanted(Look look) {
        IdUse use = look.watched.use;
        return new Wanted(use.claim(look.payer.name(), first), use.routedBy(), look.payer.affinity());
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

    void applyFindings(List<Seen> findings) {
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
