package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The looks in one partition. Partitions run side by side, so the plan applies the findings. */
final class Looks implements Question<Wallets> {
    private final int index;
    private final int first;
    private final List<Look> looks;
    private final List<Runnable> findings = new ArrayList<>();

    /** The looks of payers that may have ids without claims. */
    private final List<Look> older = new ArrayList<>();

    Looks(int index, int first, List<Look> looks) {
        this.first = first;
        this.index = index;
        this.looks = looks;
    }

    @Override
    public void need(Wallets committed) {
        for (Look look : looks) {
            committed.needId(look.payer.name(), look.watched.use.id().value());
            IdClaim.complete(look.payer.name()).need(committed);
        }
    }

    @Override
    public Finding<Wallets> ask(Wallets committed, Moment now) {
        looks.forEach(look -> look(look, committed));
        return new Finding.Found<>(IdGuard.DONE);
    }

    private void look(Look look, Wallets state) {
        Watched watched = look.watched;
        Id128 name = look.payer.name();
        IdClaim claim = watched.use.claim(name, first);
        long sequence = claim.rival(state);
        boolean isOwn = index == watched.use.partition() && name.equals(watched.use.owner());
        if (isOwn && sequence != 0) {
            findings.add(() -> watched.isLeft = true);
        } else if (sequence != 0) {
            findings.add(
                    () -> watched.rival = Optional.of(new IdGuard.Rival(index, name, sequence)));
        } else if (claim.isKept(state)) {
            findings.add(() -> watched.claimed.add(name));
        }
        if (look.payer.isStriped() && !IdClaim.complete(name).isKept(state)) {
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
        findings.forEach(Runnable::run);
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
