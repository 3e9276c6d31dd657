package io.windlass.features.payment.reports;

import io.windlass.features.payment.claims.ClaimPostings;
import io.windlass.features.payment.payouts.Payouts;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.refunds.Refunds;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.HolderEntries;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.ProviderEntries.Subject;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.ProviderEntry.Booking;
import io.windlass.features.payment.state.ProviderEntry.Match;
import io.windlass.features.payment.state.ProviderEntry.Status;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.features.payment.state.Purpose;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.WebhookEvents;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Matches the entries of Stripe with payments and payouts. An entry that comes before its payment waits in its row, so
 * the list is never read again for it. Used by events only.
 */
record Matching(Payments state, StripeFeed.Id feed, Moment moment) {
    /** Stripe bills some fees monthly. */
    private static final long MONTH_NANOS = 31 * 86_400_000_000_000L;

    /** Keeps and books a new entry. A webhook or a round of format 3 may have booked it already. */
    void take(ListedEntry listed) {
        ProviderEntry.Id id = new ProviderEntry.Id(feed.tenant(), listed.entry().entryId());
        Booking booking = state.stripe
                .entries
                .find(new BalanceEntry.Id(feed, id.entryId()))
                .map(one -> one.isFinal() ? Booking.ALLOCATED : Booking.UNALLOCATED)
                .orElse(Booking.NONE);

        if (!state.entries.all.contains(id)) {
            state.stripe
                    .checkpoints
                    .find(feed)
                    .filter(one -> booking == Booking.NONE && one.covers(listed.createdAtNanos()))
                    .ifPresent(one -> state.stripe.checkpoints.put(
                            one.plus(List.of(listed.net().amount()), one.untilNanos())));
            match(new ProviderEntry(id, feed.psp(), listed, booking, matched("")));
            revisit(
                    listed.isTransfer()
                            ? Subject.PAYOUT.of(feed, listed.reference())
                            : Subject.INTENT.of(feed, listed.intent()));
            if (listed.owner() == ListedEntry.Owner.HOLDER && state.entries.seemsUnshared(feed)) {
                HolderEntries.of(state, feed).add(id.entryId());
            }
            if (listed.isCharge()) {
                wake(new Payment.Id(feed.tenant(), listed.reference()));
            }
        }
    }

    /** Reads a session that waits for its webhook, since it has a charge. */
    private void wake(Payment.Id id) {
        state.sessions
                .find(id)
                .filter(one -> one.awaitsWebhook(state.payment(id)))
                .ifPresent(one -> state.askStripe(id, one.step(), moment));
    }

    /** Reopens a further page of a shared account, and asks for another round of the feed to reopen the next. */
    void reopenOlder() {
        HolderEntries booked = HolderEntries.of(state, feed);
        if (booked.hasOlderPage()) {
            booked.turnPage();
            reopen();
            state.stripe.wake(feed, 0, moment);
        }
    }

    /** Opens a page of the recent entries that may be another tenant's. */
    private void reopen() {
        HolderEntries.of(state, feed).topPage().stream()
                .filter(one -> one.isOfNoPayment() && one.match().status() != Status.ASSIGNED)
                .filter(one -> one.listed().createdAtNanos() > moment.timeNanos() - MONTH_NANOS)
                .forEach(one -> match(unpark(one)));
    }

    /** Marks an entry as another tenant's, and takes it back if format 3 has booked it. */
    void disown(BalanceEntry entry) {
        BalanceEntry.Id id = new BalanceEntry.Id(feed, entry.entryId());
        if (state.stripe.entries.find(id).filter(one -> !one.isFinal()).isPresent()) {
            ledger().unbook(entry, BalanceEntries.purpose("entry of another tenant", entry));
        }
        state.stripe.entries.put(new BalanceEntry.Booked(id, true));
        if (state.entries.seemsUnshared(feed)) {
            state.entries.progress.put(state.entries.progress.get(feed).shared());
            reopen();
        }
    }

    /** Matches the entries that have waited for news of a session. */
    void revisit(StripeSession session) {
        revisit(Subject.INTENT.of(feed, session.intent()));
        revisit(Subject.PAYMENT.of(feed, session.id().paymentId()));
    }

    /** One entry may explain another, as the failure of a debit does its charge. */
    private void revisit(BalanceEntry.Id subject) {
        List<ProviderEntry> before = state.entries.linked(subject);
        before.stream().filter(ProviderEntry::isUnsettled).forEach(this::match);
        if (!before.equals(state.entries.linked(subject))) {
            state.entries.linked(subject).stream()
                    .filter(ProviderEntry::isUnsettled)
                    .forEach(this::match);
        }
    }

    private void match(ProviderEntry entry) {
        ListedEntry listed = entry.listed();
        ProviderEntry after = switch (listed.entry().kind()) {
            case PAYMENT ->
                state.stripe
                        .payment(feed, listed.intent())
                        .map(payment -> ofPayment(entry, payment))
                        .orElseGet(() -> ofUnknownIntent(entry));
            case TRANSFER -> ofTransfer(entry);
            case FEE, BANK ->
                isContested(entry) ? entry.with(open("", List.of(), "tenants share the account")) : book(entry);
            default -> park(entry).with(open("", List.of(), "it belongs to no payment or payout"));
        };
        state.entries.put(after);
        if (after.isUnsettled()) {
            link(Subject.INTENT, listed.intent(), after);
            link(
                    listed.isTransfer() ? Subject.PAYOUT : Subject.PAYMENT,
                    after.match().reference(),
                    after);
        }
    }

    private void link(Subject subject, String id, ProviderEntry entry) {
        if (!id.isEmpty() && !state.entries.link(subject.of(feed, id), entry)) {
            state.entries.put(entry.with(
                    open(entry.match().reference(), entry.match().sellerIds(), "too many entries wait with it")));
        }
    }

    private ProviderEntry ofUnknownIntent(ProviderEntry entry) {
        String reference = entry.listed().reference();
        Optional<StripeSession> session = state.sessions
                .find(new Payment.Id(feed.tenant(), reference))
                .filter(one -> state.stripe.feed(one.id()).equals(feed));
        if (entry.isOfHolder() && !entry.isBooked() && !isContested(entry) && state.ledger.isAtomic()) {
            ledger().bookUnknown(entry.listed().entry(), Ledger.INCOME);
            return entry.with(Booking.INCOME).with(matched(""));
        }
        if (session.isEmpty()) {
            return park(entry).with(open(reference, List.of(), "the books lack its payment"));
        }
        boolean isAwaited = session.get().intent().isEmpty()
                && (!session.get().retry().isOver()
                        || state.payment(session.get().id()).isOpen());
        return park(entry)
                .with(
                        isAwaited
                                ? pending(reference)
                                : open(
                                        reference,
                                        sellers(state.payment(session.get().id())),
                                        "it is of another session of the payment"));
    }

    private ProviderEntry ofPayment(ProviderEntry entry, Payment payment) {
        String reference = payment.id().paymentId();
        Optional<ProviderReport> report = entry.listed().report();
        if (entry.booking() != Booking.ALLOCATED) {
            boolean hasFailed = state.books.standing(payment).failure().isFailed();
            if (report.map(one -> one.isEarly(payment)).orElse(!payment.isBooked() && !hasFailed)) {
                return park(entry)
                        .with(
                                hasFailed
                                        ? open(reference, sellers(payment), "its charge has failed")
                                        : pending(reference));
            }
            unpark(entry);
            report.filter(one -> Refunds.isLost(state, payment.id(), one))
                    .ifPresent(one -> Refunds.of(state, moment)
                            .recover(payment, one, entry.listed().party()));
            ledger().book(entry.listed().entry(), payment);
        }
        EntryItems.of(state, payment.id(), entry.listed())
                .filter(item -> item.entryId().isEmpty())
                .ifPresent(item -> state.ours.put(
                        item.confirmed(entry.id().entryId(), entry.listed().createdAtNanos())));
        return entry.with(Booking.ALLOCATED).with(matched(reference));
    }

    private ProviderEntry ofTransfer(ProviderEntry entry) {
        Payout.Id id = new Payout.Id(feed.tenant(), entry.listed().reference());
        Optional<String> seller = state.sellers
                .find(new Seller.Id(feed.tenant(), entry.listed().party()))
                .filter(one -> one.money().equals(entry.gross().money()))
                .map(one -> one.id().sellerId());
        // Without a restore, the ids are those of another installation on the same account.
        if (state.entries.isRestored(feed)) {
            seller.ifPresent(one -> adopt(entry, one));
        }
        Optional<Payout> payout = state.payouts.find(id);
        boolean isSame = payout.filter(one -> seller.map(one.sellerId()::equals).orElse(true))
                .isPresent();
        boolean isWhole = isSame && payouts().explains(id, feed.psp(), entry.gross());
        if (isWhole || (isSame && isPartOfReversal(entry, payout.get()))) {
            payouts().recover(id, entry.gross().units());
            payouts().holdIfClosed(payout.orElseThrow(), entry);
            return allocate(entry, isWhole ? Booking.ALLOCATED : Booking.PAYABLE)
                    .with(matched(id.payoutId()));
        }
        payout.filter(one -> one.isWaiting())
                .ifPresent(one -> payouts().stop(id, "Stripe has another transfer with this id"));
        return park(entry).with(open(id.payoutId(), seller.stream().toList(), "no payout explains it"));
    }

    /** Begins the payout of a transfer; false if the entry is none, or its id is taken. */
    private boolean adopt(ProviderEntry entry, String sellerId) {
        Payout.Id id = new Payout.Id(feed.tenant(), entry.listed().reference());
        boolean isNew = entry.listed().isTransfer()
                && entry.gross().units() < 0
                && !id.payoutId().isEmpty()
                && !state.payouts.contains(id);
        if (isNew) {
            payouts().adopt(id, sellerId, -entry.gross().units(), feed.psp());
        }
        return isNew;
    }

    /** Makes each part payable again. The last one fails the payout, which then returns the whole amount. */
    private boolean isPartOfReversal(ProviderEntry entry, Payout payout) {
        BalanceEntry.Id subject = Subject.PAYOUT.of(feed, payout.id().payoutId());
        OptionalLong rest = state.entries.link(subject, entry)
                ? payouts().reversePart(payout.id(), entry.gross())
                : OptionalLong.empty();
        if (rest.isEmpty()) {
            return false;
        }
        Purpose purpose = purpose("part of a reversed transfer", entry)
                .with("payout_id", payout.id().payoutId());
        Denomination money = entry.gross().money();
        if (rest.getAsLong() > 0) {
            payouts().credit(feed, payout.sellerId(), money, entry.gross().units(), purpose);
            return true;
        }
        long credited = state.entries.linked(subject).stream()
                .filter(one -> one.booking() == Booking.PAYABLE && one.match().status() == Status.MATCHED)
                .mapToLong(one -> one.gross().units())
                .sum();
        long ofFormat3 = payout.amount() - credited - entry.gross().units();
        payouts().credit(feed, payout.sellerId(), money, -credited, purpose);
        ledger().add(Ledger.UNALLOCATED, new BalanceEntry.Amount(money, ofFormat3), -1, purpose);
        return payouts().explains(payout.id(), feed.psp(), new BalanceEntry.Amount(money, payout.amount()));
    }

    /** Books an entry as a correction of the order that it is assigned to. */
    void assign(ProviderEntry entry, Payment payment) {
        state.entries.put(allocate(entry, Booking.ALLOCATED));
        ClaimPostings.of(state, payment.id(), moment)
                .correct(
                        payment.orderIds().indexOf(entry.match().orderId()),
                        -entry.gross().units(),
                        purpose("assigned entry", entry));
        state.announce(feed.tenant(), payment.id().paymentId(), WebhookEvents.PAYMENT_CORRECTED, moment);
    }

    /** Books a transfer as a payout of a seller, and any other entry in its payable balance. */
    void assign(ProviderEntry entry, String sellerId) {
        String reference = entry.listed().reference();
        if (adopt(entry, sellerId)) {
            payouts().explains(new Payout.Id(feed.tenant(), reference), feed.psp(), entry.gross());
            state.entries.put(allocate(entry, Booking.ALLOCATED));
            revisit(Subject.PAYOUT.of(feed, reference));
        } else {
            payouts()
                    .credit(
                            feed,
                            sellerId,
                            entry.gross().money(),
                            entry.gross().units(),
                            purpose("assigned entry", entry));
            state.entries.put(allocate(entry, Booking.PAYABLE));
        }
    }

    /** Whether only an operator knows which of the account's tenants has caused an entry. */
    private boolean isContested(ProviderEntry entry) {
        return entry.isOfHolder()
                && !entry.isBooked()
                && (state.entries.isBookedByOther(entry.id())
                        || (feed.psp().isOwn() && !state.entries.seemsUnshared(feed)));
    }

    private ProviderEntry park(ProviderEntry entry) {
        return isContested(entry) ? entry : book(entry);
    }

    /** Books an entry in the account for those of its kind that belong to no payment. */
    ProviderEntry book(ProviderEntry entry) {
        if (entry.booking() == Booking.NONE) {
            ledger().bookUnknown(entry.listed().entry());
        }
        return entry.booking() == Booking.INCOME ? entry : entry.with(Booking.UNALLOCATED);
    }

    ProviderEntry unpark(ProviderEntry entry) {
        if (entry.booking() == Booking.UNALLOCATED) {
            ledger().unbook(entry.listed().entry(), purpose("matched entry", entry));
        } else if (entry.booking() == Booking.INCOME) {
            ledger().unbook(entry.listed().entry(), Ledger.INCOME, purpose("matched entry", entry));
        }
        return entry.with(Booking.NONE);
    }

    /** Leaves only the fee of an entry whose amount the caller books. */
    private ProviderEntry allocate(ProviderEntry entry, Booking booking) {
        unpark(entry);
        ledger().add(Ledger.COSTS, BalanceEntries.fee(entry.listed().entry()), -1, purpose("provider's fee", entry));
        return entry.with(booking);
    }

    private static Purpose purpose(String step, ProviderEntry entry) {
        return BalanceEntries.purpose(step, entry.listed().entry());
    }

    private static List<String> sellers(Payment payment) {
        return payment.orders().stream().map(Order::sellerId).distinct().toList();
    }

    private static Match matched(String reference) {
        return new Match(Status.MATCHED, reference, "", List.of(), "");
    }

    private static Match pending(String reference) {
        return new Match(Status.PENDING, reference, "", List.of(), "");
    }

    private static Match open(String reference, List<String> sellers, String reason) {
        return new Match(Status.OPEN, reference, "", sellers, reason);
    }

    private BalanceEntries ledger() {
        return new BalanceEntries(state, feed, moment);
    }

    private Payouts payouts() {
        return Payouts.of(state, moment);
    }
}
