package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** The pending transfers that other features have ordered. */
public final class OpenOrders {
    private final Wallets wallets;
    private final Records<Ordered.Id, Ordered> ordered;

    public OpenOrders(Wallets wallets, TableSource source) {
        this.wallets = wallets;
        this.ordered = Ordered.ROWS.in(source);
    }

    static OpenOrders of(Wallets state) {
        return state.part(OpenOrders.class);
    }

    /** Remembers who waits for the outcome of a transfer. */
    void keep(Ordered order) {
        ordered.put(order);
    }

    /** Sends the outcome of a transfer to the feature that ordered it, if any. */
    public void tell(Id128 source, Id128 transfer, Optional<WalletRejection> rejection, Moment moment) {
        if (ordered.count() == 0) {
            return;
        }
        Ordered.Id id = Ordered.Id.of(source, transfer);
        Optional<Ordered> order = ordered.find(id);
        if (order.isPresent()) {
            int refusal = rejection.map(WalletRejection::number).orElse(0);
            order.get().tell(wallets.channels(), moment, refusal, 0, moment.sequence());
            ordered.remove(id);
        }
    }
}
