package io.windlass.features.payment.reports;

import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.queries.ProviderView;
import io.windlass.features.payment.state.BalanceCheckpoint;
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
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** Events of the entries of Stripe. */
public sealed interface EntryEvent extends PaymentEvent {
    /** Entries were kept and booked. The feed stays on their page until each has an owner. */
    @Message(value = 0x07C1, format = 4)
    record EntriesNoted(EntryCommand.NoteEntries cause) implements EntryEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            Optional<FeedProgress> progress = state.entries.progress.find(cause.id());
            if (!state.stripe.checkpoints.contains(cause.id())
                    && progress.filter(FeedProgress::isSearching).isEmpty()) {
                state.stripe.checkpoints.put(BalanceCheckpoint.first(state.stripe.feeds.get(cause.id()), progress));
            }
            book(state, moment);
            if (progress.filter(FeedProgress::isShared).isPresent()) {
                new Matching(state, cause.id(), moment).reopenOlder();
            }
        }

        /** Books the entries, and moves the feed on. */
        public void book(Payments state, Moment moment) {
            StripeFeed.Id id = cause.id();
            StripeFeed feed = state.stripe.feeds.get(id);
            FeedProgress before = state.entries
                    .progress
                    .find(id)
                    .orElseGet(() -> FeedProgress.first(id, feed.sinceNanos(), 0)
                            .read(new FeedProgress.Reader(cause.reader().keyHash(), 0), "", List.of(), 0));
            List<ListedEntry> unclaimed = cause.owners(state)
                    .of(ListedEntry.Owner.UNKNOWN, cause.entries())
                    .limit(before.isSearching() ? 0 : 1)
                    .toList();
            state.entries.progress.put(before.read(
                    cause.reader(),
                    cause.page().map(StripeFeed.Reading::last).orElse(""),
                    unclaimed,
                    moment.sequence()));
            StripeFeed next = cause.page()
                    .filter(page -> unclaimed.isEmpty())
                    .map(page -> feed.after(page, cause.pollSeconds(), moment))
                    .orElse(feed.repeated(moment));
            state.stripe.feeds.put(before.reader().equals(cause.reader()) ? next : next.woken(0, moment));
            state.serials.noteAlive(moment);
            if (before.isSearching()) {
                search(state, next, moment);
                return;
            }
            cause.owners(state).book(cause.entries(), moment);
        }

        /** Books nothing. After the last page, the feed begins anew at the tenant's oldest entry. */
        private void search(Payments state, StripeFeed feed, Moment moment) {
            cause.entries().stream()
                    .filter(one -> one.owner() == ListedEntry.Owner.READER)
                    .forEach(one -> state.entries.found(feed.id(), one.createdAtNanos()));
            if (cause.page().filter(StripeFeed.Reading::endsRound).isPresent()) {
                long since = state.entries.progress.get(feed.id()).sinceNanos();
                state.stripe.feeds.put(feed.moved(since, moment));
                state.entries.progress.put(FeedProgress.first(feed.id(), since, 0));
            }
        }
    }

    /** An open entry went to an order, a seller, the tenant or another tenant. */
    @Message(value = 0x07C4, format = 4)
    record EntryAssigned(EntryCommand.AssignEntry cause) implements EntryEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            ProviderEntry open = state.entries.all.get(cause.id());
            Optional<Payment> payment = cause.payment(state);
            ProviderEntry entry = open.with(new Match(
                    Status.ASSIGNED,
                    open.match().reference(),
                    cause.orderId().orElse(""),
                    cause.sellerId().stream().toList(),
                    cause.reason()));
            Matching matching = new Matching(state, entry.feed(), moment);
            if (cause.accept()) {
                state.entries.put(matching.book(entry));
            } else if (cause.otherTenant()) {
                state.entries.put(matching.unpark(entry));
            } else if (payment.isPresent()) {
                matching.assign(entry, payment.get());
            } else {
                matching.assign(entry, cause.sellerId().orElseThrow());
            }
        }

        @Override
        public Answer answer(Payments state, Moment moment) {
            return Answer.done(state.entries.all.get(cause.id()).shown());
        }
    }

    /** The provider's account has another opening balance, which confirms a move to another account. */
    @Message(value = 0x07C7, format = 4)
    record OpeningBalanceSet(EntryCommand.SetOpeningBalance cause) implements EntryEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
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
                        long since = state.entries.progress.get(feed.id()).sinceNanos();
                        StripeFeed moved = feed.moved(now, moment);
                        state.stripe.feeds.put(moved);
                        state.stripe
                                .checkpoints
                                .find(feed.id())
                                .ifPresent(one -> state.stripe.checkpoints.put(one.moved(moved.sinceNanos())));
                        state.entries.progress.put(FeedProgress.first(feed.id(), since, 0));
                        state.stripe.search(feed.id(), now);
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
            state.disputes.put(state.disputes.get(cause.lookUp().id()).withEvidenceDue(cause.dueNanos()));
        }
    }

    /** A reconciliation has read Stripe's balance or a page of its entries, or tries again. */
    @Message(value = 0x07E4, format = 5)
    record ProofNoted(EntryCommand.NoteProof cause) implements EntryEvent, ComputedEvent<Payments> {
        @Override
        public void compute(Payments state, Moment moment) {
            new ProofStep(state, state.stripe.proofs.get(cause.id()), moment).take(cause);
        }
    }
}
