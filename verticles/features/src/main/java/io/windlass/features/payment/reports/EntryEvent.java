package io.windlass.features.payment.reports;

import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.state.FeedProgress;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentEvent;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.ProviderEntry.Match;
import io.windlass.features.payment.state.ProviderEntry.Status;
import io.windlass.features.payment.state.Purpose;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Events of the entries of Stripe. */
public sealed interface EntryEvent extends PaymentEvent {
    /** Entries were kept and booked. The feed stays on their page until each has an owner. */
    @Message(value = 0x07C1, format = 4)
    record EntriesNoted(EntryCommand.NoteEntries cause) implements EntryEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            StripeFeed.Id id = cause.id();
            StripeFeed feed = state.stripe.feeds.find(id).orElseThrow();
            FeedProgress before = state.entries
                    .progress
                    .find(id)
                    .orElse(new FeedProgress(
                            id,
                            new FeedProgress.Reader(cause.reader().keyHash(), 0),
                            feed.request().sinceSeconds() * 1_000_000_000L,
                            "",
                            0,
                            List.of()));
            boolean isNewReader = !before.reader().equals(cause.reader());
            List<ListedEntry> unclaimed =
                    of(state, ListedEntry.Owner.UNKNOWN).limit(1).toList();
            state.entries.progress.put(new FeedProgress(
                    id,
                    cause.reader(),
                    before.sinceNanos(),
                    cause.page()
                            .map(StripeFeed.Reading::last)
                            .filter(last -> !last.isEmpty())
                            .orElse(before.knownEntry()),
                    isNewReader ? moment.sequence() : before.catchUpSequence(),
                    unclaimed));
            StripeFeed next = cause.page()
                    .filter(page -> unclaimed.isEmpty())
                    .map(page -> feed.after(page, false, cause.pollSeconds(), moment))
                    .orElse(feed.repeated(moment));
            state.stripe.feeds.put(isNewReader ? next.woken(0, moment) : next);
            state.serials.noteAlive(moment);
            Matching matching = new Matching(state, id, moment);
            of(state, ListedEntry.Owner.OTHER).map(ListedEntry::entry).forEach(matching::disown);
            of(state, ListedEntry.Owner.READER)
                    .sorted(Comparator.comparingLong(ListedEntry::createdAtNanos))
                    .forEach(matching::take);
        }

        private Stream<ListedEntry> of(Payments state, ListedEntry.Owner owner) {
            return cause.entries().stream().filter(one -> cause.owner(state, one) == owner);
        }
    }

    /** An open entry went to an order or a seller, or was accepted where it is. */
    @Message(value = 0x07C4, format = 4)
    record EntryAssigned(EntryCommand.AssignEntry cause) implements EntryEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            ProviderEntry open = state.entries.all.find(cause.id()).orElseThrow();
            Optional<Payment> payment = cause.payment(state);
            ProviderEntry entry = open.with(new Match(
                    Status.ASSIGNED,
                    open.match().reference(),
                    cause.orderId().orElse(""),
                    cause.sellerId().stream().toList(),
                    cause.reason()));
            Matching matching = new Matching(state, entry.feed(), moment);
            if (cause.accept()) {
                state.entries.put(entry);
            } else if (payment.isPresent()) {
                matching.assign(entry, payment.get());
            } else {
                matching.assign(entry, cause.sellerId().orElseThrow());
            }
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.entries.all.find(cause.id()).orElseThrow().shown());
        }
    }

    /** The provider's account has another opening balance, which confirms a move to another account. */
    @Message(value = 0x07C7, format = 4)
    record OpeningBalanceSet(EntryCommand.SetOpeningBalance cause) implements EntryEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            Psp psp = state.stripe.psp(cause.tenant(), cause.ofNode());
            ProviderTotal.Id id = new ProviderTotal.Id(
                    cause.tenant(), psp, Ledger.OPENING + cause.money().code());
            long before =
                    state.books.totals.find(id).map(ProviderTotal::balance).orElse(0L);
            state.books.open(cause.tenant(), psp);
            state.books.book(id, cause.money(), cause.units() - before, Purpose.of("opening balance"), moment);
            state.stripe
                    .feeds
                    .find(new StripeFeed.Id(cause.tenant(), psp))
                    .filter(feed -> feed.result().equals(StripeFeed.OTHER_ACCOUNT))
                    .ifPresent(feed -> {
                        long now = moment.timeNanos();
                        state.stripe.feeds.put(
                                feed.moved(state.serials.lostSince(now).orElse(now), moment));
                        state.entries.progress.put(state.entries
                                .progress
                                .find(feed.id())
                                .orElseThrow()
                                .moved());
                    });
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(ProviderView.of(state, cause.tenant()));
        }
    }

    /** A dispute has a deadline for evidence. */
    @Message(value = 0x07CA, format = 4)
    record EvidenceDueNoted(EntryCommand.NoteEvidenceDue cause) implements EntryEvent {
        @Override
        public void evolve(Payments state, Moment moment) {
            state.disputes.put(
                    state.disputes.find(cause.lookUp().id()).orElseThrow().withEvidenceDue(cause.dueNanos()));
        }
    }
}
