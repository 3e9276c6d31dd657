package io.windlass.features.wallet;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountDetail;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.Ordered;
import io.windlass.features.wallet.saga.OpenTransfer;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.tcc.Branch;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.rule.NamedRow;
import java.util.Optional;

/** Charges a row that names no tenant to the tenant of its account. Departed accounts are charged to nobody. */
interface WalletHolders extends HoldingFeature<Wallets> {
    @Override
    default Optional<Holder> holder(Wallets committed, Object row) {
        AccountView account = committed.debited();
        return handle(committed, row)
                .filter(handle -> committed.view(handle, account))
                .map(handle -> Holder.of(account.tenant()));
    }

    private static Optional<Long> handle(Wallets committed, Object row) {
        if (row instanceof AccountDetail detail) {
            return Optional.of(detail.handle());
        }
        return row instanceof NamedRow named
                ? Optional.of(named.handle())
                : name(row).map(committed::handleOf);
    }

    private static Optional<Id128> name(Object row) {
        if (row instanceof Branch branch) {
            return branch.shares().stream().findFirst().map(Share::account);
        }
        if (row instanceof OpenTransfer transfer) {
            return Optional.of(transfer.source());
        }
        if (row instanceof OpenGroup group) {
            return Optional.of(group.id().account());
        }
        if (row instanceof Ordered order) {
            return Optional.of(order.payer());
        }
        if (row instanceof DeferredTry deferred) {
            return Optional.of(deferred.payer());
        }
        if (row instanceof Reversal reversal) {
            return Optional.of(reversal.id().account());
        }
        return row instanceof Stripe stripe ? Optional.of(stripe.name()) : Optional.empty();
    }
}
