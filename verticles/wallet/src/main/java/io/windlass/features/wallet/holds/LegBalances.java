package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Debit;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The net change that the legs of a {@link HoldGroup} make to each account of a partition.
 *
 * <p>A partition confirms its legs in one event, so a try reserves only the net change: as held,
 * the amount by which an account's available money will fall; as incoming, the amount by which the
 * sum of its posted and incoming money will rise.
 */
final class LegBalances {
    private final Wallets state;
    private final Map<Id128, Change> byName = new LinkedHashMap<>();

    /** The change of one account, minor units. */
    private record Change(long posted, long held, long incoming) {
        private static final Change NONE = new Change(0, 0, 0);

        Change plus(Change more) {
            return new Change(posted + more.posted, held + more.held, incoming + more.incoming);
        }

        Change reservation() {
            return new Change(0, Math.max(0, held - posted), Math.max(0, posted + incoming));
        }

        Change release() {
            Change reserved = reservation();
            return new Change(0, -reserved.held, -reserved.incoming);
        }
    }

    LegBalances(Wallets state) {
        this.state = state;
    }

    void add(Id128 account, long posted, long held, long incoming) {
        byName.merge(account, new Change(posted, held, incoming), Change::plus);
    }

    /** Returns the reason why {@code account} cannot give after the earlier legs, if any. */
    Optional<Denial> refusalToGive(Id128 account, long amount, int currency) {
        AccountView view = state.debited();
        if (!state.view(account, view)) {
            return Optional.of(new Denial(WalletRejection.SOURCE_NOT_FOUND, 0));
        }
        Change earlier = byName.getOrDefault(account, Change.NONE);
        return Debit.refusal(view, amount + earlier.held - earlier.posted, currency, Note.NONE, true)
                .map(why -> Denial.of(why, view).with(earlier.posted - earlier.held));
    }

    /** Returns the reason why {@code account} cannot take after the earlier legs, if any. */
    Optional<Denial> refusalToTake(Id128 account, long amount, int currency) {
        AccountView view = state.credited();
        if (!state.view(account, view)) {
            return Optional.of(new Denial(WalletRejection.DESTINATION_NOT_FOUND, 0));
        }
        Change earlier = byName.getOrDefault(account, Change.NONE);
        long all = Math.max(0, amount + earlier.posted + earlier.incoming);
        return Transfer.refusalToExpect(view, all, currency).map(why -> new Denial(why, 0));
    }

    /** The accounts after legs that were not tried first. */
    List<Posting> moved() {
        return postings(Optional::of);
    }

    /** The accounts that a try changes. */
    List<Posting> reserved() {
        return postings(change -> unlessNone(change.reservation()));
    }

    /** The accounts after the confirm of a try. */
    List<Posting> confirmed() {
        return postings(change -> Optional.of(change.plus(change.release())));
    }

    /** The accounts that the cancel of a try changes. */
    List<Posting> cancelled() {
        return postings(change -> unlessNone(change.release()));
    }

    private static Optional<Change> unlessNone(Change change) {
        return change.equals(Change.NONE) ? Optional.empty() : Optional.of(change);
    }

    /**
     * Leaves out an account that was closed after the try. It had no reservation, so the legs do
     * not change it.
     */
    private List<Posting> postings(Function<Change, Optional<Change>> step) {
        AccountView view = state.debited();
        List<Posting> postings = new ArrayList<>();
        for (Map.Entry<Id128, Change> account : byName.entrySet()) {
            state.view(account.getKey(), view);
            step.apply(account.getValue())
                    .filter(any -> !view.state().isClosed())
                    .map(one -> Posting.of(state, view, one.posted, one.held, one.incoming))
                    .ifPresent(postings::add);
        }
        return List.copyOf(postings);
    }
}
