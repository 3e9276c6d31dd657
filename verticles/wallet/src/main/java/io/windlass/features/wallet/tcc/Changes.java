package io.windlass.features.wallet.tcc;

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

/**
 * Accumulates the account changes of one event into one posting per account, however many shares
 * the account has. The amounts of a command must add up to at most 2^63-1.
 */
final class Changes {
    private final Wallets state;
    private final Map<Long, Sums> byHandle = new LinkedHashMap<>();

    /**
     * Whether a debit may spend what earlier shares bring, so that only an account's net debit is
     * held. That is safe because a partition confirms all its shares in one event.
     */
    private boolean isNet;

    /** The note of the group. */
    private Note note = Note.NONE;

    /** The changes of one account. */
    private record Sums(long posted, long held, long incoming) {
        private static final Sums NONE = new Sums(0, 0, 0);

        Sums plus(long morePosted, long moreHeld, long moreIncoming) {
            return new Sums(posted + morePosted, held + moreHeld, incoming + moreIncoming);
        }
    }

    Changes(Wallets state) {
        this.state = state;
    }

    /** Applies {@code shares} in order, each seeing the earlier ones; returns the first failure. */
    Optional<FailedLeg> move(List<Share> shares) {
        return attempt(shares, false);
    }

    /** Reserves {@code shares}; returns the first failure. */
    Optional<FailedLeg> reserve(List<Share> shares) {
        isNet = isNet(shares);
        return attempt(shares, true);
    }

    /** Groups of format 2 hold every debit in full. */
    private static boolean isNet(List<Share> shares) {
        return !shares.isEmpty() && shares.get(0).note().hasDetails();
    }

    private Optional<FailedLeg> attempt(List<Share> shares, boolean isReserved) {
        note = shares.isEmpty() ? Note.NONE : shares.get(0).note();
        for (int i = 0; i < shares.size(); i++) {
            Share share = shares.get(i);
            AccountView view = view(share);
            Optional<Denial> no = refusal(share, view, isReserved);
            if (no.isPresent()) {
                boolean isPair = i + 1 < shares.size() && shares.get(i + 1).leg() == share.leg();
                Optional<Denial> other = isPair ? refusal(shares.get(i + 1), isReserved) : Optional.empty();
                return Optional.of(new FailedLeg(share.leg(), first(no.get(), other)));
            }
            long out = share.gives() && isReserved ? -share.amount() : 0;
            long in = !share.gives() && isReserved ? share.amount() : 0;
            add(view.handle(), isReserved ? 0 : share.amount(), out, in);
        }
        return Optional.empty();
    }

    private AccountView view(Share share) {
        return share.gives() ? state.debited() : state.credited();
    }

    /** Of a leg's two refusals, returns the one with higher precedence. */
    private static Denial first(Denial one, Optional<Denial> other) {
        return other.filter(no -> no.why().compareTo(one.why()) < 0).orElse(one);
    }

    private Optional<Denial> refusal(Share share, boolean isReserved) {
        return refusal(share, view(share), isReserved);
    }

    private Optional<Denial> refusal(Share share, AccountView view, boolean isReserved) {
        if (!state.view(share.account(), view)) {
            return Optional.of(new Denial(
                    share.gives() ? WalletRejection.SOURCE_NOT_FOUND : WalletRejection.DESTINATION_NOT_FOUND, 0));
        }
        Sums sums = byHandle.getOrDefault(view.handle(), Sums.NONE);
        long brought = isNet ? sums.incoming : 0;
        Optional<WalletRejection> no;
        if (share.gives()) {
            long all = -share.amount() + (isReserved ? sums.held - brought : -sums.posted);
            no = Debit.refusal(view, all, share.currency(), note, isReserved);
        } else {
            long all = share.amount() + (isReserved ? sums.incoming : sums.posted);
            no = isReserved
                    ? Transfer.refusalToExpect(view, all, share.currency())
                    : Transfer.refusalToTake(view, Math.max(0, all), share.currency());
        }
        // A leg that has gone back already must not be blamed on its receiver's balance.
        boolean isSound =
                no.filter(why -> why != WalletRejection.INSUFFICIENT_FUNDS).isEmpty();
        if (isSound && share.reversesTooMuch(state)) {
            no = Optional.of(WalletRejection.REVERSAL_EXCEEDS_ORIGINAL);
        }
        return no.map(why -> Denial.of(why, view).with(sums.posted - sums.held + brought));
    }

    /** Settles the reserved {@code shares} if {@code isConfirmed}, otherwise releases them. */
    Changes end(List<Share> shares, boolean isConfirmed) {
        isNet = isNet(shares);
        for (Share share : shares) {
            long amount = share.amount();
            add(
                    state.handleOf(share.account()),
                    isConfirmed ? amount : 0,
                    share.gives() ? amount : 0,
                    share.gives() ? 0 : -amount);
        }
        return this;
    }

    private void add(long handle, long posted, long held, long incoming) {
        byHandle.merge(
                handle,
                new Sums(posted, held, incoming),
                (one, more) -> one.plus(more.posted, more.held, more.incoming));
    }

    /** Returns the resulting balances of each account. */
    List<Posting> postings() {
        AccountView view = state.debited();
        List<Posting> postings = new ArrayList<>(byHandle.size());
        for (Map.Entry<Long, Sums> account : byHandle.entrySet()) {
            state.view(account.getKey(), view);
            Sums sums = account.getValue();
            long net = Long.signum(sums.held) * Math.max(0, Math.abs(sums.held) - Math.abs(sums.incoming));
            postings.add(Posting.of(state, view, sums.posted, isNet ? net : sums.held, sums.incoming));
        }
        return List.copyOf(postings);
    }
}
