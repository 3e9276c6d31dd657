package io.windlass.features.payment.reports;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.state.BalanceProof;
import io.windlass.features.payment.state.FeedProgress;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.ProviderEntry.Match;
import io.windlass.features.payment.state.ProviderEntry.Status;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.SellerAccounts;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Commands that record and assign the entries of Stripe. */
public sealed interface EntryCommand extends PaymentCommand {
    /**
     * Records an answer for a feed. Sent by the node.
     *
     * @param page empty for the answer to a look-up
     * @param isHolder whether the tenant books the entries that no node has caused
     */
    @Message(value = 0x0740, format = 4)
    record NoteEntries(
            StripeFeed.Id id,
            int attempt,
            FeedProgress.Reader reader,
            Optional<StripeFeed.Reading> page,
            List<ListedEntry> entries,
            boolean isHolder,
            int pollSeconds)
            implements EntryCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (!state.stripe.awaits(id, attempt)) {
                return PaymentCommand.nothing();
            }
            // Rounds overlap, and the log need not keep an entry more than once.
            List<ListedEntry> news = entries.stream()
                    .filter(one -> owners(state).isNews(one, page.isEmpty()))
                    .toList();
            // A page that is cut is read again.
            List<ListedEntry> part = owners(state).oldestThatFit(news);
            return Outcome.logged(new EntryEvent.EntriesNoted(new NoteEntries(
                    id, attempt, reader, page.filter(whole -> part.equals(news)), part, isHolder, pollSeconds)));
        }

        EntryOwners owners(Payments state) {
            return new EntryOwners(state, id, isHolder);
        }
    }

    /** Says whose money an open entry is. */
    @Message(value = 0x0743, format = 4)
    record AssignEntry(
            ProviderEntry.Id id,

            @Property(value = "The order that gets or bears it.", example = "o-1")
            Optional<String> orderId,

            @Property(value = "The seller that gets or bears it.", example = "s1")
            Optional<String> sellerId,

            @Property(value = "Whether the money stays where it is booked.", defaultValue = "false")
            boolean accept,

            @Property(value = "Whether it belongs to another tenant of the account.", defaultValue = "false")
            boolean otherTenant,

            @Property(value = "The reason.", example = "a damaged book", min = 1, max = 500)
            String reason)
            implements EntryCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<ProviderEntry> found = state.entries.all.find(id);
            if (found.isEmpty()) {
                return Outcome.refused(PaymentRejection.ENTRY_NOT_FOUND);
            }
            if (Stream.of(orderId.isPresent(), sellerId.isPresent(), accept, otherTenant)
                            .filter(named -> named)
                            .count()
                    != 1) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "order_id",
                        "send exactly one of order_id, seller_id, accept and other_tenant"));
            }
            ProviderEntry entry = found.get();
            if (entry.match().sellerIds().stream()
                    .anyMatch(held -> id.entryId().equals(SellerAccounts.holdsId(entry.psp(), held))
                            && !sellerId.equals(Optional.of(held)))) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD,
                        "seller_id",
                        "assign this entry to its own seller, or the end of the holds would pay that seller twice"));
            }
            boolean isIncome = entry.booking() == ProviderEntry.Booking.INCOME
                    && entry.match().status() == Status.MATCHED;
            if (!entry.isOpen() && !isIncome && !(otherTenant && isSharedCost(state, entry))) {
                return isRepeated(entry.match()) && entry.isBooked() != otherTenant
                        ? PaymentCommand.done(entry.shown())
                        : Outcome.refused(PaymentRejection.ENTRY_NOT_OPEN);
            }
            return refusal(state, entry)
                    .map(Outcome::<Payments>refused)
                    .orElseGet(() -> Outcome.logged(new EntryEvent.EntryAssigned(this)));
        }

        /** Whether the tenant booked the entry before it knew that others use its account. */
        private static boolean isSharedCost(Payments state, ProviderEntry entry) {
            return entry.isOfHolder()
                    && entry.match().status() == Status.MATCHED
                    && entry.isOfNoPayment()
                    && state.entries
                            .progress
                            .find(entry.feed())
                            .filter(FeedProgress::isShared)
                            .isPresent();
        }

        private boolean isRepeated(Match match) {
            return match.status() == Status.ASSIGNED
                    && match.sellerIds().equals(sellerId.stream().toList())
                    && match.orderId().equals(orderId.orElse(""));
        }

        private Optional<PaymentRejection> refusal(Payments state, ProviderEntry entry) {
            if (otherTenant) {
                return Optional.of(PaymentRejection.ENTRY_OF_THIS_TENANT).filter(any -> !entry.isOfHolder());
            }
            if (state.entries.isBookedByNeighbour(id)) {
                return Optional.of(PaymentRejection.ENTRY_OF_OTHER_TENANT);
            }
            if (accept) {
                return Optional.empty();
            }
            if (entry.listed().owner() == ListedEntry.Owner.BOOKS && !entry.isOfNoPayment()) {
                return Optional.of(PaymentRejection.ENTRY_WITHOUT_MONEY);
            }

            Optional<Payment> payment = payment(state);
            Optional<Denomination> money = sellerId.isEmpty()
                    ? payment.map(Payment::money)
                    : state.sellers
                            .find(new Seller.Id(id.tenant(), sellerId.get()))
                            .map(Seller::money);
            if (money.isEmpty()) {
                return Optional.of(
                        sellerId.isEmpty() ? PaymentRejection.ORDER_NOT_FOUND : PaymentRejection.SELLER_NOT_FOUND);
            }
            if (payment.filter(one -> !one.isPaid()).isPresent()) {
                return Optional.of(PaymentRejection.PAYMENT_NOT_PAID);
            }
            if (!money.get().equals(entry.gross().money())) {
                return Optional.of(PaymentRejection.CURRENCY_MISMATCH);
            }
            return payment.filter(one -> state.books.standing(one).psp() != entry.psp()
                            || orderId.flatMap(one::order).orElseThrow().left()
                                    < -entry.gross().units())
                    .map(one -> PaymentRejection.ENTRY_NOT_ASSIGNABLE);
        }

        Optional<Payment> payment(Payments state) {
            return orderId.flatMap(order -> state.places.find(new Order.Id(id.tenant(), order)))
                    .map(place -> state.payment(place.payment()));
        }
    }

    /** Sets the balance that the provider had before the first entry, in minor units. */
    @Message(value = 0x0746, format = 4)
    record SetOpeningBalance(int tenant, Psp ofNode, Denomination money, long units) implements EntryCommand, AddsRows {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Psp psp = state.stripe.psp(tenant, ofNode);
            if (state.stripe
                    .feeds
                    .find(new StripeFeed.Id(tenant, psp))
                    .filter(feed -> feed.result().equals(StripeFeed.MOVE_BLOCKED))
                    .isPresent()) {
                return Outcome.refused(PaymentRejection.MOVE_BLOCKED);
            }
            return psp == Psp.NONE
                    ? Outcome.refused(PaymentRejection.NO_PROVIDER)
                    : Outcome.logged(new EntryEvent.OpeningBalanceSet(this));
        }
    }

    /** Records a look-up of a dispute with its deadline for evidence. Sent by the node. */
    @Message(value = 0x0749, format = 4)
    record NoteEvidenceDue(ReportCommand.NoteDisputeLookUp lookUp, long dueNanos) implements EntryCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Outcome<Payments> outcome = lookUp.decide(state, moment);
            return dueNanos != 0 && outcome instanceof Outcome.Logged<Payments> logged
                    ? logged.preferablyWith(new EntryEvent.EvidenceDueNoted(this))
                    : outcome;
        }
    }

    /**
     * Records an answer for a {@link BalanceProof}. Sent by the node.
     *
     * @param attempt the schedule of the request, which no other request of the proof has
     * @param last the id of the page's last entry, or the reason of a failure
     * @param changes those of all entries of a page, or else the parts of the balance
     */
    @Message(value = 0x075A, format = 5)
    record NoteProof(
            Reconciliation.Id id,
            Retry attempt,
            StripeFeed.Ending ending,
            String last,
            List<BalanceProof.NetChange> changes,
            List<ListedEntry> entries,
            boolean isHolder)
            implements EntryCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<BalanceProof> proof =
                    state.stripe.proofs.find(id).filter(one -> one.retry().equals(attempt));
            if (proof.isEmpty()) {
                return PaymentCommand.nothing();
            }
            EntryOwners owners = new EntryOwners(state, proof.get().feed(), isHolder);
            List<ListedEntry> news =
                    entries.stream().filter(one -> owners.isNews(one, false)).toList();
            return Outcome.logged(
                    new EntryEvent.ProofNoted(new NoteProof(id, attempt, ending, last, changes, news, isHolder)));
        }
    }
}
