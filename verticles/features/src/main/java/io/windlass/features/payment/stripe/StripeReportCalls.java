package io.windlass.features.payment.stripe;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.reports.ReportCommand;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The due requests that read balance transactions and open disputes. */
record StripeReportCalls(Payments committed, PaymentSettings settings, Deadlines deadlines) {
    private static final int AT_ONCE = 100;
    private static final int FEEDS_MAX = 10_000;

    Stream<StripeCall> feeds() {
        return committed.stripe.feedsByTime.due(deadlines, FEEDS_MAX).stream()
                .filter(feed -> committed.books.isSorted(feed.id().tenant()))
                .map(this::page);
    }

    private StripeCall page(StripeFeed feed) {
        StripeFeed.Round asked = feed.request();
        StripeFeed.Id id = feed.id();
        boolean isOwner = id.psp().isOwn() || id.tenant() == settings.stripe().owner();
        return new StripeCall("feed " + id + "/" + feed.retry().attempts(), id, api -> api.get(path(asked)), result -> {
            List<JsonMembers> data = result.isSuccess() ? result.members().objects("data") : List.of();
            List<BalanceEntry> entries = data.stream()
                    .flatMap(one -> StripeObjects.entry(one, one.object("source"), id.tenant()).stream())
                    .toList();
            return new ReportCommand.NoteFeedPage(
                    id,
                    feed.retry().attempts(),
                    reading(asked, result, data),
                    entries,
                    isOwner,
                    settings.stripe().pollSeconds());
        });
    }

    private static String path(StripeFeed.Round asked) {
        return "/v1/balance_transactions?limit="
                + Math.max(1, asked.size())
                + "&created%5Bgte%5D="
                + Math.max(0, asked.sinceSeconds())
                + (asked.size() == 0 ? "" : "&expand%5B%5D=data.source")
                + (asked.after().isEmpty() ? "" : "&starting_after=" + StripeApi.encoded(asked.after()));
    }

    private static StripeFeed.Reading reading(StripeFeed.Round asked, CallResult result, List<JsonMembers> data) {
        if (!result.isSuccess()) {
            return new StripeFeed.Reading(
                    asked,
                    result.isRefusal() ? StripeFeed.Ending.REFUSED : StripeFeed.Ending.FAILED,
                    "",
                    0,
                    StripeAnswer.reasonOf(result));
        }
        Map<String, Object> members = result.members().values();
        if (!members.containsKey("data")) {
            return new StripeFeed.Reading(
                    asked,
                    members.isEmpty() ? StripeFeed.Ending.TOO_LARGE : StripeFeed.Ending.REFUSED,
                    "",
                    0,
                    "unreadable answer");
        }
        String last = data.isEmpty() ? "" : StripeObjects.id(data.get(data.size() - 1), "id");
        boolean hasMore =
                Boolean.TRUE.equals(members.get("has_more")) && !last.isEmpty() && !last.equals(asked.after());
        long newest = data.stream()
                .mapToLong(one -> one.number("created").orElse(0L))
                .max()
                .orElse(0);
        return new StripeFeed.Reading(
                asked, hasMore ? StripeFeed.Ending.MORE : StripeFeed.Ending.LAST, last, newest, "");
    }

    Stream<StripeCall> disputes() {
        return committed.disputesByTime.due(deadlines, AT_ONCE).stream().map(this::lookUp);
    }

    private StripeCall lookUp(Dispute dispute) {
        int attempt = dispute.retry().attempts();
        return new StripeCall(
                "dispute " + dispute.id() + "/" + attempt,
                committed.stripe.feed(dispute.payment()),
                api -> api.get("/v1/disputes/" + StripeApi.encoded(dispute.id().disputeId())),
                result -> new ReportCommand.NoteDisputeLookUp(
                        dispute.id(), attempt, StripeObjects.dispute(result.members())));
    }
}
