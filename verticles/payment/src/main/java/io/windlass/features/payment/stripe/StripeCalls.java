package io.windlass.features.payment.stripe;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.reports.ReportCommand;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.FeedProgress;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The due requests to Stripe, each with the key of the account that holds its money. After a restore or a change of
 * key, only the account's feed is read until it has caught up.
 *
 * @param incarnation changes with each restore
 */
public record StripeCalls(Payments committed, Deadlines deadlines, int incarnation) {
    private static final int FEEDS_MAX = 10_000;
    private static final int AT_ONCE = 100;

    /** The requests that may be sent, in the order of their turns: buyers' pages, feeds, and the rest. */
    public List<Effect<Payments>> effects() {
        Set<StripeFeed.Id> feeds = new LinkedHashSet<>();
        committed.stripe.feedsByTime.due(deadlines, FEEDS_MAX).forEach(feed -> feeds.add(feed.id()));
        List<Effect<Payments>> pages = effects(pages().filter(call -> isReady(call, feeds)), true);
        List<Effect<Payments>> rest = effects(rest().filter(call -> isReady(call, feeds)), false);
        Stream<StripeCall> readings = feeds.stream()
                .filter(id -> committed.books.isSorted(id.tenant()))
                .flatMap(id -> feed(id).stream())
                .map(feed -> feed.next(deadlines.byClock().nowNanos(), new StripeMoneyCalls(committed, deadlines)));
        return Stream.of(pages, effects(readings, false), rest)
                .flatMap(List::stream)
                .toList();
    }

    private List<Effect<Payments>> effects(Stream<StripeCall> calls, boolean isUrgent) {
        return calls.flatMap(call -> api(call.account()).map(api -> call.effect(api, isUrgent)).stream())
                .toList();
    }

    /** A call that waits for its feed adds that to {@code dueFeeds}. */
    private boolean isReady(StripeCall call, Set<StripeFeed.Id> dueFeeds) {
        Optional<StripeFeed> awaited = awaited(call.account());
        awaited.filter(feed -> feed.failures() == 0).ifPresent(feed -> dueFeeds.add(feed.id()));
        return awaited.isEmpty();
    }

    /** The failures of the other requests, which would otherwise stay due and crowd out the rest. */
    public List<Command<Payments>> failures() {
        return Stream.concat(pages(), rest())
                .flatMap(call -> obstacle(call.account()).map(CallResult::failed).map(call.then()).stream())
                .toList();
    }

    private Optional<String> obstacle(StripeFeed.Id account) {
        return api(account).isEmpty()
                ? Optional.of("no key of the account " + account.psp().word())
                : awaited(account)
                        .filter(feed -> feed.failures() > 0)
                        .map(feed -> Payment.Attempt.shortened("balance transactions: " + feed.result()));
    }

    private Optional<StripeFeed> awaited(StripeFeed.Id account) {
        return feed(account).filter(one -> !one.isCaughtUp()).map(FeedCall::feed);
    }

    private Optional<FeedCall> feed(StripeFeed.Id account) {
        Optional<FeedProgress> progress = committed.entries.progress.find(account);

        return api(account)
                .map(api -> new FeedProgress.Reader(StripeApi.hash(0, api.secretKey()), incarnation))
                .flatMap(reader -> committed
                        .stripe
                        .feeds
                        .find(account)
                        .map(feed -> new FeedCall(
                                feed, progress, reader, committed.settings().stripe())));
    }

    private Stream<StripeCall> pages() {
        return new StripeSessionCalls(committed, deadlines).all(true);
    }

    private Stream<StripeCall> rest() {
        return Stream.of(
                        new StripeMoneyCalls(committed, deadlines).all(),
                        committed.disputesByTime.due(deadlines, AT_ONCE).stream()
                                .map(this::lookUp),
                        committed.stripe.fundsChecksByTime.due(deadlines, AT_ONCE).stream()
                                .map(check -> FundsCall.of(committed, check)),
                        committed.stripe.proofsByTime.due(deadlines, AT_ONCE).stream()
                                .filter(proof ->
                                        committed.books.isSorted(proof.id().tenant()))
                                .map(proof -> ProofCall.of(committed, proof)),
                        new StripeSessionCalls(committed, deadlines).all(false))
                .flatMap(calls -> calls);
    }

    private StripeCall lookUp(Dispute dispute) {
        int attempt = dispute.retry().attempts();
        return new StripeCall(
                "dispute " + dispute.id() + "/" + attempt,
                committed.stripe.feed(dispute.payment()),
                api -> api.get("/v1/disputes/" + StripeApi.encoded(dispute.id().disputeId())),
                result -> new EntryCommand.NoteEvidenceDue(
                        new ReportCommand.NoteDisputeLookUp(
                                dispute.id(), attempt, StripeObjects.dispute(result.members())),
                        StripeObjects.nanos(result.members().object("evidence_details"), "due_by")
                                .orElse(0L)));
    }

    /** Books of format 2 know no modes, so the node's key serves all their payments. */
    private Optional<StripeApi> api(StripeFeed.Id account) {
        PaymentSettings settings = committed.settings();
        PaymentSettings.Stripe node = settings.stripe();
        if (account.psp().isOwn()) {
            return committed
                    .stripe
                    .accounts
                    .find(account.tenant())
                    .filter(own -> own.psp() == account.psp())
                    .map(own -> new StripeApi(node.url(), own.key(), () -> own.openKey(settings.sealing())));
        }
        boolean isServed = account.psp() == settings.psp() || !committed.books.isOpen(account.tenant());
        return node.isUsed() && isServed
                ? Optional.of(new StripeApi(node.url(), node.key(), node::key))
                : Optional.empty();
    }
}
