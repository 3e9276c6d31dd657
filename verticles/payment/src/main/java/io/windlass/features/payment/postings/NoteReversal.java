package io.windlass.features.payment.postings;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.wallet.orders.ReversalNotice;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The wallet tells that a client has reversed a transfer of payments or of a stay by force. */
@Message(value = Payments.SYSTEM << Byte.SIZE | ReversalNotice.COMMAND, format = Ledger.FORMAT)
public record NoteReversal(Arrival arrival, ReversalNotice notice) implements PaymentCommand, ChannelCommand<Payments> {
    @Override
    public boolean isFreeing() {
        return true;
    }

    @Override
    public Outcome<Payments> decideNext(Payments state, Moment moment) {
        return Outcome.logged(new ReversalNoted(this));
    }

    /** A forced reversal is an open entry, which holds the payouts of the sellers whose accounts it has changed. */
    @Message(value = 0x07DF, format = Ledger.FORMAT)
    public record ReversalNoted(NoteReversal cause) implements PaymentEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            state.channels().receive(cause.arrival);
            ReversalNotice notice = cause.notice;
            List<String> accounts = Stream.of(notice.fromAccount(), notice.toAccount())
                    .filter(id -> id.startsWith(Ledger.PREFIX))
                    .map(id -> id.substring(Ledger.PREFIX.length()))
                    .toList();
            Psp psp = accounts.stream()
                    .flatMap(account -> Psp.ofAccount(account).stream())
                    .findFirst()
                    .orElse(state.books.main(notice.tenant()));
            List<String> sellers = accounts.stream()
                    .flatMap(
                            account -> Accounts.subject(Ledger.PAYABLE, account)
                                    .or(() -> Accounts.subject(Ledger.PENDING, account))
                                    .stream())
                    .distinct()
                    .toList();
            state.entries.raise(
                    new StripeFeed.Id(notice.tenant(), psp),
                    "reversal-" + state.serials.of(moment),
                    new BalanceEntry.Amount(notice.money(), notice.amount()),
                    ProviderEntry.Booking.ALLOCATED,
                    sellers,
                    Stream.of(notice.id(), notice.fromAccount(), notice.toAccount())
                            .map(Payment.Attempt::shortened)
                            .collect(Collectors.joining(", ", "a forced reversal has changed the accounts only: ", "")),
                    moment);
        }
    }
}
