package io.windlass.features.wallet.packed;

import io.windlass.base.layout.ResultLayout;
import io.windlass.base.layout.TransferLayout;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.protocol.PackedKind;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Consumer;

/** The packed wallet messages of the binary protocol, and between nodes. */
public final class WalletPacked {
    /** The type number of frames that carry transfers. */
    static final int TRANSFERS = 5;

    private static final int SCALE_SHIFT = 16;

    public static final List<PackedKind<Wallets>> ALL = List.of(new PackedKind<>(
            TRANSFERS,
            Endpoint.Scope.WRITE,
            TransferLayout.BYTES,
            ResultLayout.BYTES,
            PackedTransfers::open,
            WalletPacked::handleOf));

    private WalletPacked() {}

    /** Reads the transfers that another node has taken as JSON. */
    public static PackedItems<Wallets> readItems(SharedTable.Source edge, Source source) {
        return ForwardedTransfers.readItems(edge.shared(Catalog.class), source);
    }

    /**
     * Resolves an id to its handle. {@code detail} holds the currency number (16 bits) and scale (8
     * bits).
     */
    private static Verb.Inquiry<Wallets> handleOf(SharedTable.Source edge, int tenant, String accountId) {
        return new Verb.Inquiry<>(
                edge.shared(Catalog.class).route(tenant, accountId), new FindHandle(tenant, accountId).asQuestion());
    }

    private record FindHandle(int tenant, String accountId) implements Lookup<Wallets, Void> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Void> found) {
            return new Finding.Found<>(handle(state, tenant, accountId, now));
        }
    }

    private static Answer handle(Wallets state, int tenant, String accountId, Moment now) {
        AccountView view = state.debited();
        if (!state.view(Wallets.name(tenant, accountId), view)) {
            return state.prefixes.absence(tenant, accountId, now);
        }
        long handle = view.handle()
                | (state.stripes().has(view.name()) ? Stripes.HANDLE_BIT : 0)
                | (OwnedAccounts.of(state).has(view.handle()) ? OwnedAccounts.HANDLE_BIT : 0);
        long detail = view.currency() | (long) state.scaleOf(view.currency()) << SCALE_SHIFT;
        return Answer.done(out -> {
            out.number("handle", handle);
            out.number("detail", detail);
        });
    }
}
