package io.windlass.features.payment.stripe;

import static io.windlass.features.payment.provider.StripeFeed.SECOND;

import io.windlass.features.payment.state.BalanceEntry;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.ProviderReport;
import io.windlass.kernel.effect.JsonMembers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads Stripe's refunds, disputes and balance transactions. Unknown states give no report. */
final class StripeObjects {
    private static final int ID_CHARS_MAX = 256;

    /** The categories and types with which Stripe sets the holder's money aside, or returns it. */
    private static final String RESERVES = "(risk_|connect_)?reserved_funds|reserve_transaction"
            + "|(payout_minimum_balance|payment_network_reserve|reserve)_(hold|release)";

    private static final Map<String, ProviderReport.Kind> REFUND_STATES = Map.of(
            "pending", ProviderReport.Kind.REFUND_PENDING,
            "requires_action", ProviderReport.Kind.REFUND_PENDING,
            "succeeded", ProviderReport.Kind.REFUND_SUCCEEDED,
            "failed", ProviderReport.Kind.REFUND_FAILED,
            "canceled", ProviderReport.Kind.REFUND_FAILED);

    private static final Map<String, ProviderReport.Kind> DISPUTE_STATES = Map.of(
            "warning_needs_response", ProviderReport.Kind.DISPUTE_INQUIRY,
            "warning_under_review", ProviderReport.Kind.DISPUTE_INQUIRY,
            "warning_closed", ProviderReport.Kind.DISPUTE_CLOSED,
            "prevented", ProviderReport.Kind.DISPUTE_CLOSED,
            "needs_response", ProviderReport.Kind.DISPUTE_OPEN,
            "under_review", ProviderReport.Kind.DISPUTE_OPEN,
            "lost", ProviderReport.Kind.DISPUTE_LOST,
            "won", ProviderReport.Kind.DISPUTE_WON);

    private StripeObjects() {}

    /** A member that is an id, or an object with one; empty if it is neither. */
    static String id(JsonMembers object, String name) {
        return object.text(name)
                .or(() -> object.object(name).text("id"))
                .filter(id -> id.length() <= ID_CHARS_MAX)
                .orElse("");
    }

    static Optional<ProviderReport> refund(JsonMembers refund) {
        String status = refund.text("status").orElse("succeeded");
        return report(
                refund,
                REFUND_STATES.get(status),
                id(refund.object("metadata"), "refund_id"),
                refund.text("failure_reason").orElse(status));
    }

    static Optional<ProviderReport> dispute(JsonMembers dispute) {
        return report(
                dispute,
                DISPUTE_STATES.get(dispute.text("status").orElse("")),
                "",
                dispute.text("reason").orElse(""));
    }

    private static Optional<ProviderReport> report(
            JsonMembers object, ProviderReport.Kind kind, String refundId, String reason) {
        String id = id(object, "id");
        return Optional.ofNullable(kind)
                .filter(known -> !id.isEmpty())
                .map(known -> new ProviderReport(
                        known,
                        id,
                        refundId,
                        Math.max(0, StripeMoney.units(object, "amount")),
                        Payment.Attempt.shortened(reason)));
    }

    /** A failed charge. Only one that had succeeded has a balance transaction for its failure. */
    static ProviderReport failedCharge(JsonMembers charge, String chargeId) {
        boolean isReversed = !id(charge, "failure_balance_transaction").isEmpty();
        return ProviderReport.ofCharge(
                isReversed ? ProviderReport.Kind.CHARGE_FAILED : ProviderReport.Kind.CHARGE_DOUBTED,
                chargeId.isEmpty() ? "unknown" : chargeId,
                Payment.Attempt.shortened(charge.text("failure_code").orElse("failed")));
    }

    /**
     * Reads a balance transaction by its <a
     * href="https://docs.stripe.com/reports/reporting-categories">reporting category</a>.
     *
     * @param source the object that caused it; without members if it was not expanded
     */
    static Optional<BalanceEntry> entry(JsonMembers transaction, JsonMembers source, int tenant) {
        String id = id(transaction, "id");
        String category = category(transaction, source);
        BalanceEntry.Kind kind = isForeign(source, tenant) ? BalanceEntry.Kind.FOREIGN : kind(category);
        return StripeMoney.of(transaction).filter(money -> !id.isEmpty()).map(money -> {
            BalanceEntry.Amount gross = new BalanceEntry.Amount(money, StripeMoney.units(transaction, "amount"));
            List<ProviderReport> reports =
                    reports(category, source, gross.units()).stream().toList();
            boolean isExplained = category.equals("charge") || !reports.isEmpty();
            BalanceEntry.Amount amount = new BalanceEntry.Amount(
                    StripeMoney.of(source).orElse(money),
                    isExplained ? Long.signum(gross.units()) * StripeMoney.units(source, "amount") : 0);
            String subject =
                    kind == BalanceEntry.Kind.TRANSFER ? payoutId(source, tenant) : id(source, "payment_intent");
            return new BalanceEntry(
                    id,
                    kind,
                    gross,
                    StripeMoney.units(transaction, "fee"),
                    new BalanceEntry.Origin(id(transaction, "source"), subject, amount, reports));
        });
    }

    /** Reads a balance transaction with its source; {@code nowNanos} dates one that has no time. */
    static Optional<ListedEntry> listed(JsonMembers transaction, int tenant, long nowNanos) {
        JsonMembers source = transaction.object("source");
        long created = nanos(transaction, "created").orElse(nowNanos);
        // These entries change Stripe's reserve, which /v1/balance leaves out.
        boolean isOfReserve = id(transaction, "balance_type").equals("risk_reserved");
        return entry(transaction, source, tenant)
                .filter(entry -> !isOfReserve || entry.kind() != BalanceEntry.Kind.BANK)
                .map(entry -> {
                    JsonMembers metadata = source.object("metadata");
                    ListedEntry unknown = new ListedEntry(
                            entry,
                            created,
                            ListedEntry.Owner.UNKNOWN,
                            id(source, "transfer"),
                            id(metadata, "order_id"),
                            "");
                    boolean isNamed = !id(metadata, "tenant").isEmpty()
                            || (unknown.isCharge() && id(metadata, "payment_id").isEmpty());
                    boolean hasParent = unknown.isTransfer()
                            ? !unknown.reference().isEmpty()
                            : !unknown.intent().isEmpty() && !isNamed;
                    return hasParent ? unknown : owned(unknown, source, tenant);
                });
    }

    /** An entry with the owner and the ids that its charge, session or transfer names. */
    static ListedEntry owned(ListedEntry listed, JsonMembers object, int tenant) {
        JsonMembers metadata = object.object("metadata");
        String paymentId = id(metadata, "tenant").isEmpty() ? "" : id(metadata, "payment_id");
        String ours = listed.isTransfer() ? payoutId(object, tenant) : paymentId;
        ListedEntry.Owner here = ours.isEmpty() ? ListedEntry.Owner.HOLDER : ListedEntry.Owner.READER;
        ListedEntry.Owner owner = isForeign(object, tenant) ? ListedEntry.Owner.OTHER : here;
        return listed.isTransfer()
                ? new ListedEntry(
                        listed.entry(),
                        listed.createdAtNanos(),
                        owner,
                        ours.isEmpty() ? id(object, "id") : ours,
                        id(metadata, "seller_id"),
                        id(object, "destination"))
                : new ListedEntry(listed.entry(), listed.createdAtNanos(), owner, ours, listed.party(), "");
    }

    /** The session of a payment intent in a list; without members if there is none. */
    static JsonMembers session(JsonMembers list, String intent) {
        return list.objects("data").stream()
                .filter(one -> id(one, "payment_intent").equals(intent))
                .findFirst()
                .orElse(JsonMembers.NONE);
    }

    static Optional<Long> nanos(JsonMembers object, String name) {
        return object.number(name)
                .filter(seconds -> seconds > 0 && seconds < Long.MAX_VALUE / SECOND)
                .map(seconds -> seconds * SECOND);
    }

    /** A charge has the metadata of its payment intent, and a transfer the group of its payout. */
    private static boolean isForeign(JsonMembers source, int tenant) {
        JsonMembers metadata = source.object("metadata");
        if (!id(metadata, "payout_id").isEmpty()) {
            return StripeApi.isGroup(id(source, "transfer_group"))
                    && payoutId(source, tenant).isEmpty();
        }
        String named = id(metadata, "tenant");
        return !id(metadata, "payment_id").isEmpty() && !named.isEmpty() && !named.equals(Integer.toString(tenant));
    }

    private static String category(JsonMembers transaction, JsonMembers source) {
        String category = transaction
                .text("reporting_category")
                .or(() -> transaction.text("type"))
                .orElse("");
        return switch (category) {
            case "payment" -> "charge";
            case "payment_refund" -> "refund";
            case "payment_failure_refund" -> "charge_failure";
            case "dispute_reversal" -> "dispute";
            case "adjustment" -> source.text("object").orElse("").equals("dispute") ? "dispute" : category;
            default -> category;
        };
    }

    private static BalanceEntry.Kind kind(String category) {
        if (category.matches("(charge|refund)(_failure)?|dispute")) {
            return BalanceEntry.Kind.PAYMENT;
        }
        if (category.matches("transfer(_reversal|_refund|_cancel|_failure)?")) {
            return BalanceEntry.Kind.TRANSFER;
        }
        if (category.matches("(payout|topup)(_reversal|_cancel|_failure)?") || category.matches(RESERVES)) {
            return BalanceEntry.Kind.BANK;
        }
        return category.matches("(stripe_|stripe_fx_|tax_)?fee|tax|network_cost|contribution")
                ? BalanceEntry.Kind.FEE
                : BalanceEntry.Kind.OTHER;
    }

    private static Optional<ProviderReport> reports(String category, JsonMembers source, long gross) {
        return switch (category) {
            case "refund" -> refund(source);
            case "refund_failure" -> refund(source).map(report -> report.as(ProviderReport.Kind.REFUND_FAILED));
            case "charge_failure" -> Optional.of(failedCharge(source, "").as(ProviderReport.Kind.CHARGE_FAILED));
            case "dispute" -> dispute(source).map(report -> moved(report, gross));
            default -> Optional.empty();
        };
    }

    /** The state of a dispute that has taken money, which its status may not show yet. */
    private static ProviderReport moved(ProviderReport dispute, long gross) {
        if (gross >= 0) {
            return dispute;
        }
        return switch (dispute.kind()) {
            case DISPUTE_INQUIRY -> dispute.as(ProviderReport.Kind.DISPUTE_OPEN);
            case DISPUTE_CLOSED -> dispute.as(ProviderReport.Kind.DISPUTE_LOST);
            default -> dispute;
        };
    }

    /** The group of a transfer tells this tenant's payouts from those of others. */
    private static String payoutId(JsonMembers transfer, int tenant) {
        String id = id(transfer.object("metadata"), "payout_id");
        return id(transfer, "transfer_group").equals(StripeApi.group(tenant, id)) ? id : "";
    }
}
