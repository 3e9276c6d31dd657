package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.OptionalText;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.provider.StripeRequest;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/**
 * A payout to a seller.
 *
 * @param dueNanos the time to complete it or hand it to Stripe; {@link Long#MAX_VALUE} afterwards
 * @param sequence the event that has ordered its transfer
 */
public record Payout(Id id, String sellerId, long amount, Status status, long dueNanos, long sequence) {
    public static final RecordTable<Id, Payout> ROWS = RecordTable.of("payouts", Id.class, Payout.class);

    /** Names a payout. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The payout.", example = "out-1", code = "invalid-id")
            String payoutId) {}

    /** The state of a payout. */
    public enum Status implements StoredCode {
        /** The payout is not confirmed yet. */
        @Code(1)
        PROCESSING,
        /** The seller has the money. */
        @Code(2)
        PAID,
        /** The transfer was cancelled, stopped, refused or reversed; the amount is payable again. */
        @Code(3)
        FAILED;

        @Override
        public String word() {
            return name();
        }
    }

    /** A payout as clients see it. */
    public record Shown(
            Id id,
            @Property(value = "The seller.", example = "s1") String sellerId,

            @Property(value = "The amount.", example = "29.25")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property("The status.") Status status,

            @Property(value = "The last result, or the reason of a failure.", example = "status 500")
            Optional<String> lastResult,

            @Property(value = "The time of the next request.", example = "2027-01-01T09:00:02Z")
            Optional<String> retryAt,

            @Property("Whether the seller was paid outside the provider.")
            boolean manual,

            Psp.Shown psp)
            implements RecordDocument {}

    /** The key of its ledger transfer, whose row exists until the wallet confirms it. */
    public PendingTransfer.Id posting() {
        return new PendingTransfer.Id(sequence, 0);
    }

    /** A copy with a new status and without a due time. */
    public Payout unscheduled(Status now) {
        return new Payout(id, sellerId, amount, now, Retry.NEVER, sequence);
    }

    /** Whether Stripe was asked for its transfer until the retries ended. */
    public boolean isStuck(Payments state) {
        return status == Status.PROCESSING
                && dueNanos == Retry.NEVER
                && state.transfers.get(id).retry().isOver();
    }

    /** Whether it may leave: the wallet has booked it, and the provider's news are in. */
    public boolean isReady(Payments state) {
        return isWaiting()
                && !state.postings.contains(posting())
                && state.books.isSorted(id.tenant())
                && awaitedFeed(state).isEmpty()
                && !state.entries.holds(this);
    }

    /**
     * The feed that a transfer waits for, since a dispute whose webhook was lost shows only there.
     */
    private Optional<StripeFeed> awaitedFeed(Payments state) {
        return dueNanos == Retry.NEVER || !state.transfers.contains(id)
                ? Optional.empty()
                : state.stripe.feeds.find(state.stripe.feed(id)).filter(feed -> feed.readSequence() < sequence);
    }

    /** Whether its transfer could miss a dispute, because the entries have become unreadable while it waited. */
    public boolean lacksEntries(Payments state) {
        StripeFeed.Id feed = state.stripe.feed(id);
        return state.transfers.contains(id)
                && state.stripe
                        .feeds
                        .find(feed)
                        .filter(one -> one.failures() > 0)
                        .isPresent();
    }

    /** The reason why a payout waits for its seller's account in the wallet. */
    public Optional<String> blockage(Payments state) {
        PayoutStanding standing = state.books.standing(id);
        if (!isWaiting() || standing.isManual() || state.postings.contains(posting())) {
            return Optional.empty();
        }
        return state.accounts
                        .payable(state.seller(this), standing.accounts().psp())
                        .isFrozen()
                ? Optional.of("held while the seller's payable account is frozen")
                : state.older.shortfall(this);
    }

    /** Whether it is open, and no request for its transfer can be under way. */
    public boolean isWaiting() {
        return dueNanos != Retry.NEVER;
    }

    /** The reason why its money must not leave now. A transfer that may be under way cannot follow a new account. */
    public Optional<String> obstacle(Payments state) {
        PayoutStanding standing = state.books.standing(id);
        Seller seller = state.seller(this);
        Psp psp = standing.accounts().psp();
        boolean isCoveredByWriteOff = standing.requestedAtNanos()
                < state.books.balance(seller.id(), psp).writtenOffAtNanos();
        if (!standing.isManual() && (isCoveredByWriteOff || state.books.free(seller, psp) < 0)) {
            return Optional.of("a refund or the provider has taken the money back meanwhile");
        }

        String account = StripeTransfer.destination(state, seller.id());
        return state.transfers
                .find(id)
                .filter(transfer -> isWaiting() ? account.isEmpty() : !account.equals(transfer.destination()))
                .map(transfer -> "the seller no longer has the account " + transfer.destination());
    }

    /** The time at which an open payout was requested; an estimate if its standing lacks it. */
    public long requestedAtNanos(Payments state) {
        long stored = state.books.standing(id).requestedAtNanos();
        return stored != 0
                ? stored
                : state.transfers
                        .find(id)
                        .map(one -> one.retry().firstNanos()
                                - Math.max(0, one.deferrals() - 1) * StripeRequest.LATE_PAUSE_NANOS)
                        .orElse(dueNanos);
    }

    public Shown shown(Payments state) {
        Seller seller = state.seller(this);
        Optional<StripeTransfer> open = state.transfers.find(id);
        PayoutStanding standing = state.books.standing(id);
        String reason = awaitedFeed(state)
                .map(StripeFeed::result)
                .filter(text -> !text.isEmpty())
                .map("balance transactions: "::concat)
                .orElse(standing.reason());
        return new Shown(
                id,
                sellerId,
                seller.money().format(amount),
                seller.money().code(),
                status,
                state.entries.holds(this)
                        ? Optional.of("held by an open entry: see /v1/psp/entries?status=OPEN")
                        : blockage(state)
                                .or(() -> open.flatMap(StripeRequest::lastResult))
                                .or(() -> OptionalText.of(reason)),
                open.flatMap(StripeRequest::retryAt),
                standing.isManual(),
                standing.accounts().psp().shown());
    }
}
