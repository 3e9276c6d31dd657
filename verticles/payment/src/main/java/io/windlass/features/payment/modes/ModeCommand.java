package io.windlass.features.payment.modes;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.provider.TenantBooks;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Commands that choose a tenant's provider, and keep the money of providers apart. */
public sealed interface ModeCommand extends PaymentCommand {
    /** The commands that bring the books of all tenants in line with their providers. */
    static List<ModeCommand> due(Payments committed, Psp ofNode) {
        List<ModeCommand> due = new ArrayList<>();
        for (int tenant : committed.tenants()) {
            Psp psp = committed.stripe.psp(tenant, ofNode);
            // Money that format 2 took at Stripe must not pass for that of the sandbox.
            Psp wanted = !psp.isStripe() && committed.stripe.hasSessions(tenant) ? Psp.STRIPE_TEST : psp;
            if (wanted.isStripe() && committed.books.lacks(tenant, wanted)) {
                due.add(new OpenBooks(tenant, wanted));
            }
        }
        committed
                .books
                .tenantsByStage
                .between(0, TenantBooks.Stage.PAYOUTS.code(), 1)
                .forEach(books -> due.add(new SortBooks(books, Sorting.next(committed, books))));
        committed
                .accounts
                .unaligned()
                .filter(sellers -> sellers.get(0).psp().isPresent())
                .filter(sellers -> committed.books.isSorted(sellers.get(0).id().tenant()))
                .forEach(sellers -> due.add(
                        new AlignSellers(sellers.stream().map(Seller::id).toList())));
        return due;
    }

    /** Opens the books of a tenant, or gives their plain accounts to a higher provider. */
    @Message(value = 0x071F, format = 3)
    record OpenBooks(int tenant, Psp psp) implements ModeCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.books.lacks(tenant, psp)
                    ? Outcome.logged(new ModeEvent.BooksOpened(this))
                    : PaymentCommand.nothing();
        }
    }

    /** Moves some money into the accounts of its provider. Sent by the node. */
    @Message(value = 0x0720, format = 3)
    record SortBooks(TenantBooks books, Sorting.Step step) implements ModeCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.books.tenants.find(books.tenant()).equals(Optional.of(books))
                    ? Outcome.logged(new ModeEvent.BooksSorted(this))
                    : PaymentCommand.nothing();
        }
    }

    /** Moves the payable money of some sellers into the accounts of its provider. Sent by the node. */
    @Message(value = 0x0757, format = Ledger.FORMAT)
    record AlignSellers(List<Seller.Id> ids) implements ModeCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return ids.stream()
                            .anyMatch(id -> state.sellers
                                    .find(id)
                                    .flatMap(Seller::psp)
                                    .filter(psp -> psp != state.books.main(id.tenant()))
                                    .isPresent())
                    ? Outcome.logged(new ModeEvent.SellersAligned(this))
                    : PaymentCommand.nothing();
        }
    }

    /** Sets a tenant's own account at Stripe. */
    @Message(value = 0x0721, format = 3)
    record PutStripeAccount(StripeAccount account, boolean keepsWebhookSecret) implements ModeCommand, AddsRows {
        /** A tenant has one account, and its open payments need a working key. */
        @Override
        public Growth growth(Payments state) {
            return Growth.NONE;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<StripeAccount> before = state.stripe.accounts.find(account.tenant());
            return before.equals(Optional.of(merged(state)))
                    ? PaymentCommand.done(ProviderView.of(state, account.tenant()))
                    : Outcome.logged(new ModeEvent.StripeAccountPut(this, before.isEmpty()));
        }

        StripeAccount merged(Payments state) {
            return state.stripe
                    .accounts
                    .find(account.tenant())
                    .filter(before -> keepsWebhookSecret)
                    .map(before -> new StripeAccount(account.tenant(), account.key(), before.webhookSecret()))
                    .orElse(account);
        }
    }

    /** Returns a tenant to the provider of the node. */
    @Message(value = 0x0722, format = 3)
    record RemoveStripeAccount(@Tenant int tenant) implements ModeCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.stripe.accounts.contains(tenant)
                    ? Outcome.logged(new ModeEvent.StripeAccountRemoved(this))
                    : PaymentCommand.done(ProviderView.of(state, tenant));
        }
    }
}
