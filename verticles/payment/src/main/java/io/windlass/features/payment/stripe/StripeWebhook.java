package io.windlass.features.payment.stripe;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.queries.Home;
import io.windlass.features.payment.reports.ReportCommand;
import io.windlass.features.payment.reports.StripeCommand;
import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A webhook of Stripe: a question that finds its payment, then a command. Refunds and disputes name
 * only a payment intent, so on the node's account any tenant may have the payment.
 */
final class StripeWebhook {
    private final String type;
    private final JsonMembers object;
    private final PaymentSettings settings;

    /** The tenant whose own account has sent it; empty for the node's account. */
    private final Optional<Integer> sender;

    StripeWebhook(JsonMembers event, PaymentSettings settings, Optional<Integer> sender) {
        this.type = event.text("type").orElse("");
        this.object = event.object("data").object("object");
        this.settings = settings;
        this.sender = sender;
    }

    /** The payment that the metadata of a session name. */
    private Payment.Id named() {
        JsonMembers metadata = object.object("metadata");
        String tenant = metadata.text("tenant").orElse("");
        return new Payment.Id(
                sender.orElse(tenant.matches("[0-9]{1,9}") ? Integer.parseInt(tenant) : 0),
                StripeObjects.id(metadata, "payment_id"));
    }

    boolean isOfSession() {
        return type.startsWith("checkout.session.");
    }

    /** The command for a webhook about a session of the node's account, which needs no question. */
    Verb.Intent<Payments> ofSession() {
        return Home.intent(named().tenant(), StripeCommand.NoteSession.ofWebhook(named(), type, object));
    }

    /** Finds the account of the sender, and the payment. */
    Step<Payments, Found> find(int partitions) {
        String intent = StripeObjects.id(object, type.startsWith("payment_intent.") ? "id" : "payment_intent");
        Optional<Payment.Id> session = isOfSession() ? Optional.of(named()) : Optional.empty();
        Find find = new Find(sender, session, intent, settings.psp());
        return sender.isPresent()
                ? Plan.read(Home.route(sender.get()), find)
                : Plan.readAll(partitions, find)
                        .map(all -> all.stream()
                                .filter(one -> one.payment.isPresent())
                                .findFirst()
                                .orElse(all.get(0)));
    }

    record Found(Optional<StripeAccount> account, Optional<Payment.Id> payment) {
        /** The secret of the sender's account; empty for none. */
        String secret(Sealing sealing) {
            return account.map(own -> own.openWebhookSecret(sealing)).orElse("");
        }
    }

    /** Finds the payment that a session names, or else that of a payment intent. */
    private record Find(Optional<Integer> sender, Optional<Payment.Id> session, String intent, Psp ofNode)
            implements RowLookup<Payments, Found> {
        @Override
        public Found read(Payments committed, Moment now) {
            Optional<StripeAccount> account = sender.flatMap(committed.stripe.accounts::find);
            if (session.isPresent()) {
                // A tenant can sign anything with its own secret, so it must not reach the node's
                // account.
                return new Found(
                        account,
                        committed
                                .payments
                                .find(session.get())
                                .filter(one ->
                                        committed.books.standing(one).psp().isOwn())
                                .map(Payment::id));
            }
            Stream<StripeFeed.Id> feeds = sender.isPresent()
                    ? Stream.of(ownFeed(sender.get(), account))
                    : committed.stripe.feedsByTime.between(0, Long.MAX_VALUE, Integer.MAX_VALUE).stream()
                            .map(StripeFeed::id)
                            .filter(id -> id.psp() == ofNode);
            return new Found(
                    account,
                    feeds.flatMap(id -> committed.stripe.payment(id, intent).stream())
                            .findFirst()
                            .map(Payment::id));
        }
    }

    private static StripeFeed.Id ownFeed(int tenant, Optional<StripeAccount> account) {
        return new StripeFeed.Id(tenant, account.map(StripeAccount::psp).orElse(Psp.NONE));
    }

    private StripeFeed.Id feed(Found found) {
        return sender.map(tenant -> ownFeed(tenant, found.account))
                .orElseGet(() -> new StripeFeed.Id(
                        found.payment
                                .map(Payment.Id::tenant)
                                .orElse(settings.stripe().owner()),
                        settings.psp()));
    }

    /** The command, once the question is answered. */
    Verb.Intent<Payments> intent(Found found) {
        StripeFeed.Id feed = feed(found);
        Payment.Id id = found.payment.orElse(new Payment.Id(feed.tenant(), ""));
        if (isOfSession()) {
            return Home.intent(id.tenant(), StripeCommand.NoteSession.ofWebhook(id, type, object));
        }
        List<BalanceEntry> entries = object.objects("balance_transactions").stream()
                .flatMap(one -> StripeObjects.entry(one, object, id.tenant()).stream())
                .toList();
        boolean movesMoney = type.matches(
                "(refund|charge[.](dispute|refund)|payout|transfer|balance|topup)[.].*" + "|charge[.]refunded");
        return Home.intent(
                id.tenant(), new ReportCommand.NoteReports(feed, id.paymentId(), reports(), entries, movesMoney));
    }

    private List<ProviderReport> reports() {
        if (type.startsWith("refund.") || type.startsWith("charge.refund.")) {
            return StripeObjects.refund(object).stream().toList();
        }
        if (type.startsWith("charge.dispute.")) {
            return StripeObjects.dispute(object).stream().toList();
        }
        return switch (type) {
            case "charge.refunded" ->
                object.object("refunds").objects("data").stream()
                        .flatMap(one -> StripeObjects.refund(one).stream())
                        .toList();
            case "charge.failed" -> List.of(StripeObjects.failedCharge(object, StripeObjects.id(object, "id")));
            case "payment_intent.payment_failed" ->
                List.of(StripeObjects.failedCharge(object, StripeObjects.id(object, "latest_charge")));
            default -> List.of();
        };
    }
}
