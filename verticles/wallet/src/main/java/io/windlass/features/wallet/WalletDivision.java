package io.windlass.features.wallet;

import io.windlass.features.wallet.accounts.FormerExternals;
import io.windlass.features.wallet.history.SplitSample;
import io.windlass.features.wallet.holds.GroupPart;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldClaim;
import io.windlass.features.wallet.holds.HoldRemark;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.holds.OpenHoldGroup;
import io.windlass.features.wallet.holds.TriedHold;
import io.windlass.features.wallet.ledger.Checkpoints;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Heritage;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.Transit;
import io.windlass.features.wallet.ledger.VersionGaps;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Volumes;
import io.windlass.features.wallet.orders.Ordered;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.features.wallet.runs.Decision;
import io.windlass.features.wallet.saga.OpenRuns;
import io.windlass.features.wallet.saga.OpenTransfer;
import io.windlass.features.wallet.standing.Closing;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.standing.StripeLock;
import io.windlass.features.wallet.tcc.Branch;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.RowType;
import java.util.List;
import java.util.stream.Stream;

/** The rules by which the wallet's tables divide in a split; {@link Heritage} has those of the accounts. */
final class WalletDivision {
    static final Division<Wallets> RULES = Crossings.CHANNELS
            .divide(new Division<Wallets>())
            .sampled(Wallets::accountCount, SplitSample::takesAccount)
            .crossedBy(SplitSample::new)
            .drained(
                    OpenTransfer.ROWS,
                    OpenRuns.PAGES,
                    Decision.ROWS,
                    Ordered.ROWS,
                    OpenGroup.ROWS,
                    TriedHold.ROWS,
                    OpenHoldGroup.ROWS,
                    GroupPart.ROWS,
                    HoldClaim.ROWS,
                    DeferredTry.ROWS,
                    Closing.ROWS,
                    StripeLock.ROWS)
            .copied(OpenRuns.RUNS, SpreadPrefix.ROWS)
            .cleared(Crossings.RUNS)
            .copied(Wallets.LISTS, Checkpoints.HEADS, Reversal.GIVEN, Reversal.TAKEN, VersionGaps.ROWS)
            .kept(Branch.ROWS, WalletDivision::hasReceiver)
            .kept(OwnedAccounts.ROWS, (state, row, fork) -> keeps(fork, row.handle()))
            .kept(FormerExternals.ROWS, (state, row, fork) -> keeps(fork, row.handle()))
            .by((state, fork) -> Holds.of(state).divide(fork), Hold.ROWS, HoldRemark.ROWS)
            .by((state, fork) -> state.volumes.sums.retain(tenant -> fork.isHeir()), Volumes.ROWS)
            .prepared(Stripes::begin)
            .by(
                    (state, fork) -> state.heritage().divide(state, fork),
                    Stream.of(Wallets.TABLES, List.of(Transit.ROWS, Stripe.ROWS, Stripes.HANDLES))
                            .flatMap(List::stream)
                            .toArray(RowType<?>[]::new));

    private WalletDivision() {}

    /** With no group open, a branch with a share is the receiver's side of a hold. */
    private static boolean hasReceiver(Wallets state, Branch branch, Fork fork) {
        return branch.shares().stream().anyMatch(share -> keeps(fork, state.handleOf(share.account())));
    }

    private static boolean keeps(Fork fork, long handle) {
        return Heritage.keeper(fork, Lineage.parent(fork.partition()), Heritage.slot(handle)) == fork.partition();
    }
}
