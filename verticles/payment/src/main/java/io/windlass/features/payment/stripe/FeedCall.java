package io.windlass.features.payment.stripe;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.reports.ReportCommand;
import io.windlass.features.payment.state.FeedProgress;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The next request of a feed: the check of a new key, the look-up of an entry's owner, or a page. */
record FeedCall(
        StripeFeed feed, Optional<FeedProgress> progress, FeedProgress.Reader reader, PaymentSettings.Stripe settings) {
    private static final int NOT_FOUND = 404;
    private static final long SECOND = 1_000_000_000L;

    /** Whether the books have all that happened at the account before the last restore or change of key. */
    boolean isCaughtUp() {
        return progress.map(one -> !one.isSearching()
                        && one.reader().equals(reader)
                        && feed.readSequence() >= one.catchUpSequence())
                .orElse(reader.incarnation() == 0);
    }

    StripeCall next(long nowNanos, StripeMoneyCalls money) {
        Optional<String> known = progress.filter(one -> !one.reader().keyHash().equals(reader.keyHash()))
                .map(FeedProgress::knownEntry)
                .filter(id -> !id.isEmpty());
        return known.map(id -> checkKey(id, money.hasUnconfirmed(feed.id())))
                .or(() -> progress.flatMap(one -> one.unclaimed().stream().findFirst())
                        .map(this::lookUp))
                .orElseGet(() -> page(nowNanos));
    }

    private StripeCall checkKey(String entryId, boolean hasUnconfirmed) {
        return call(
                api -> api.get("/v1/balance_transactions/" + StripeApi.encoded(entryId)),
                result -> StripeAnswer.reasonOf(result).endsWith("resource_missing")
                        ? failure(hasUnconfirmed ? StripeFeed.MOVE_BLOCKED : StripeFeed.OTHER_ACCOUNT)
                        : note(Optional.empty(), List.of()));
    }

    private StripeCall lookUp(ListedEntry listed) {
        return call(
                api -> listed.isTransfer()
                        ? api.get("/v1/transfers/" + StripeApi.encoded(listed.reference()))
                        : api.sessionsOf(listed.intent()),
                result -> {
                    JsonMembers parent = listed.isTransfer()
                            ? result.members()
                            : StripeObjects.session(result.members(), listed.intent());
                    return note(
                            Optional.empty(),
                            List.of(StripeObjects.owned(
                                    listed, parent, feed.id().tenant())));
                });
    }

    private StripeCall page(long nowNanos) {
        StripeFeed.Round asked = feed.request();
        return call(api -> api.get(path(asked)), result -> {
            List<JsonMembers> data = result.members().objects("data");
            return note(
                    Optional.of(reading(asked, result, data)),
                    data.stream()
                            .flatMap(one -> StripeObjects.listed(one, feed.id().tenant(), nowNanos).stream())
                            .toList());
        });
    }

    private StripeCall call(Function<StripeApi, HttpCall> request, Function<CallResult, Command<Payments>> then) {
        return new StripeCall(
                "feed " + feed.id() + "/" + feed.retry().attempts(),
                feed.id(),
                request,
                result -> result.isSuccess() || result.status() == NOT_FOUND
                        ? then.apply(result)
                        : failure(StripeAnswer.reasonOf(result)));
    }

    private Command<Payments> note(Optional<StripeFeed.Reading> page, List<ListedEntry> entries) {
        boolean isHolder = feed.id().psp().isOwn() || feed.id().tenant() == settings.owner();
        return new EntryCommand.NoteEntries(
                feed.id(), feed.retry().attempts(), reader, page, entries, isHolder, settings.pollSeconds());
    }

    private Command<Payments> failure(String reason) {
        return new ReportCommand.NoteFeedPage(
                feed.id(),
                feed.retry().attempts(),
                new StripeFeed.Reading(feed.round(), StripeFeed.Ending.FAILED, "", 0, reason),
                List.of(),
                false,
                settings.pollSeconds());
    }

    private String path(StripeFeed.Round asked) {
        return "/v1/balance_transactions?limit="
                + Math.max(1, asked.size())
                + "&created%5Bgte%5D="
                + Math.max(0, asked.sinceSeconds())
                + progress.filter(FeedProgress::isSearching)
                        .map(one -> "&created%5Blte%5D=" + one.searchUntilNanos() / SECOND)
                        .orElse("")
                + (asked.size() == 0 ? "" : "&expand%5B%5D=data.source")
                + (asked.after().isEmpty() ? "" : "&starting_after=" + StripeApi.encoded(asked.after()));
    }

    private static StripeFeed.Reading reading(StripeFeed.Round asked, CallResult result, List<JsonMembers> data) {
        if (!result.isSuccess()) {
            return new StripeFeed.Reading(asked, StripeFeed.Ending.REFUSED, "", 0, StripeAnswer.reasonOf(result));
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
}
