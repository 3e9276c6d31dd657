package io.windlass.features.payment.modes;

import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.provider.TenantBooks;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.LedgerJournal;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.kernel.table.TableSource;
import java.util.stream.Stream;

/**
 * Tells the wallet that a plain account still has the money of an earlier provider. Its move takes the whole balance,
 * so clients have to wait for it.
 *
 * @param ofNode the provider of tenants without an account of their own
 */
public record AccountMoves(Psp ofNode) implements OwnedAccounts.Moves {
    @Override
    public boolean isDue(TableSource tables, int tenant, String accountId) {
        String account = accountId.substring(Ledger.PREFIX.length());
        if (Psp.ofAccount(account).isPresent() || LedgerJournal.isLocked(account)) {
            return false;
        }
        Psp main =
                TenantBooks.ROWS.in(tables).find(tenant).map(TenantBooks::main).orElse(Psp.SANDBOX);
        if (ofNode.compareTo(main) > 0 && !StripeAccount.ROWS.in(tables).contains(tenant)) {
            return true;
        }
        Stream<Psp> holders = account.startsWith(Ledger.PAYABLE)
                ? Seller.ROWS
                        .in(tables)
                        .find(new Seller.Id(tenant, account.substring(Ledger.PAYABLE.length())))
                        .flatMap(Seller::psp)
                        .stream()
                : Stream.of(Psp.values())
                        .filter(psp -> ProviderTotal.ROWS
                                .in(tables)
                                .find(new ProviderTotal.Id(tenant, psp, account))
                                .filter(total -> !total.isApart())
                                .isPresent());
        return holders.anyMatch(psp -> psp != main);
    }
}
