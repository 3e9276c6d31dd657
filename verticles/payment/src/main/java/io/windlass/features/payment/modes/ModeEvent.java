package io.windlass.features.payment.modes;

import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;

/** Events of a tenant's provider and books. */
public sealed interface ModeEvent extends PaymentEvent {

    /** The plain accounts of a tenant belong to a provider. */
    @Message(value = 0x07A4, format = 3)
    record BooksOpened(ModeCommand.OpenBooks cause) implements ModeEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.books.open(cause.tenant(), cause.psp());
        }
    }

    /** Some money moved into the accounts of its provider. */
    @Message(value = 0x07A5, format = 3)
    record BooksSorted(ModeCommand.SortBooks cause) implements ModeEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            new Sorting(state, moment).take(cause.books().tenant(), cause.step());
        }
    }

    /** A tenant has its own account at Stripe. */
    @Message(value = 0x07A6, format = 3)
    record StripeAccountPut(ModeCommand.PutStripeAccount cause, boolean isNew)
            implements ModeEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            StripeAccount account = cause.merged(state);
            state.stripe.accounts.put(account);
            state.books.open(account.tenant(), account.psp());
            state.stripe.wake(new StripeFeed.Id(account.tenant(), account.psp()), 0, moment);
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            ProviderView view = ProviderView.of(state, cause.account().tenant());
            return isNew ? Answer.created(view) : Answer.done(view);
        }
    }

    /** A tenant has the provider of the node. */
    @Message(value = 0x07A7, format = 3)
    record StripeAccountRemoved(ModeCommand.RemoveStripeAccount cause) implements ModeEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.stripe.accounts.remove(cause.tenant());
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(ProviderView.of(state, cause.tenant()));
        }
    }

    /** The plain payable accounts of some sellers have only money of the tenant's main provider. */
    @Message(value = 0x07E0, format = Ledger.FORMAT)
    record SellersAligned(ModeCommand.AlignSellers cause) implements ModeEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            cause.ids().forEach(id -> state.accounts.alignInSteps(state.seller(id), moment));
        }
    }
}
