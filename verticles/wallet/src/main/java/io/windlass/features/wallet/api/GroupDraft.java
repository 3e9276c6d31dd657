package io.windlass.features.wallet.api;

import io.windlass.features.wallet.api.LegsType.Wanted;
import io.windlass.features.wallet.api.MoneyFlow.LegRoles;
import io.windlass.features.wallet.history.Transaction;
import io.windlass.features.wallet.history.TransferSearch;
import io.windlass.features.wallet.history.WantedPayment;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.HoldLookup;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.ExtendedDocument;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.CommandId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the holds that a group captures, divides its amount, and submits it. Used for one request. */
final class GroupDraft implements Plan<Wallets> {
    private static final Malformed SEVERAL_ORDERS = new Malformed(
            FieldType.INVALID_FIELD,
            "reference",
            "the holds have different references: capture them apart, or give the group its own");

    /** The number of the partition of money while there is only one. */
    private static final int ONLY_PARTITION = 1;

    private final Request request;
    private final CommandId id;
    private final List<Wanted> legs;

    /** The accounts that the holds name, which a capture need not repeat. */
    private final Map<Hold.Id, String> receivers = new HashMap<>();

    /** The references of the holds. */
    private final Map<Hold.Id, String> orders = new HashMap<>();

    private Optional<String> reference = Optional.empty();

    GroupDraft(Request request, List<Wanted> legs) {
        this.request = request;
        this.id = CommandId.of(request.get(WalletFields.GROUP_ID));
        this.legs = legs;
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        List<HoldCommand.Target> captured = existing(HoldLeg.Op.CAPTURE);
        List<HoldCommand.Target> read = captured.isEmpty() ? existing(HoldLeg.Op.VOID) : captured;
        return HoldLookup.read(Catalog.of(request), read).then(holds -> {
            holds.forEach(found ->
                    receivers.put(found.hold().id(), found.hold().terms().to()));
            withOp(HoldLeg.Op.HOLD).forEach(leg -> receivers.put(hold(leg).key(), leg.text(WalletFields.TO)));
            reference = request.find(WalletFields.REFERENCE).or(() -> HoldDocument.sharedReference(holds));
            if (reference.isEmpty()
                    && !captured.isEmpty()
                    && holds.stream().anyMatch(one -> one.reference().isPresent())) {
                return Plan.refuse(SEVERAL_ORDERS);
            }
            holds.forEach(found ->
                    found.reference().ifPresent(text -> orders.put(found.hold().id(), text)));
            return submitIfClear(partitions).recover(why -> countEveryLeg(why, partitions));
        });
    }

    /** The holds that the group captures or voids, and does not place itself. */
    private List<HoldCommand.Target> existing(HoldLeg.Op op) {
        List<HoldCommand.Target> placed =
                withOp(HoldLeg.Op.HOLD).map(this::hold).toList();
        return withOp(op)
                .map(this::hold)
                .distinct()
                .filter(one -> !placed.contains(one))
                .toList();
    }

    private Stream<Wanted> withOp(HoldLeg.Op op) {
        return legs.stream().filter(leg -> leg.op() == op);
    }

    private HoldCommand.Target hold(Wanted leg) {
        return leg.hold(request.tenant());
    }

    /** An ambiguous group that an earlier release has booked still gets its first answer. */
    private Step<Wallets, Answer> submitIfClear(int partitions) {
        Read<List<Wanted>> divided = divide();
        List<Wanted> kept = divided instanceof Read.Good<List<Wanted>> good ? good.value() : List.of();
        return flow().ambiguous(kept)
                .map(leg -> isIdUsed(payers(kept).get(0), partitions)
                        .then(isUsed -> isUsed ? submit(divided, partitions) : Plan.refuse(unmarked(leg))))
                .orElseGet(() -> submit(divided, partitions));
    }

    private static Malformed unmarked(Wanted leg) {
        return new Malformed(
                FieldType.INVALID_FIELD,
                "legs[" + leg.index() + "].share",
                "leg " + leg.index() + " is ambiguous: set share to true if it lowers the rest, or else to false");
    }

    private MoneyFlow flow() {
        List<String> payees = legs.stream().map(this::receiver).toList();
        return new MoneyFlow(
                legs.stream().filter(leg -> Split.counts(leg.op())).toList(), leg -> payees.get(leg.index()));
    }

    /** Without a rest all sizes are given, so any payer whose shares add up will do. */
    private Read<List<Wanted>> divide() {
        MoneyFlow flow = flow();
        List<String> dividers = request.find(Split.TOTAL).isPresent() ? flow.dividers() : List.of();
        return dividers.stream()
                .map(divider -> Split.of(request, legs, flow.roles(divider)))
                .reduce((first, next) -> first instanceof Read.Bad<?> && next instanceof Read.Good<?> ? next : first)
                .orElseGet(() -> Split.of(request, legs, LegRoles.ALL_SHARES));
    }

    private String receiver(Wanted leg) {
        String named = leg.text(WalletFields.TO);
        return named.isEmpty() ? receivers.getOrDefault(hold(leg).key(), "") : named;
    }

    /**
     * 0.4.0 counted every leg as a share. That division still finds the first answer of a retry, and admits a total of
     * fixed amounts, which it cannot change.
     */
    private Step<Wallets, Answer> countEveryLeg(Answer why, int partitions) {
        boolean mayDiffer = why instanceof Malformed
                || (why instanceof Rejected no && no.rejection() == WalletRejection.IDEMPOTENCY_MISMATCH);
        if (!mayDiffer
                || legs.stream().anyMatch(Wanted::isMarked)
                || !(Split.of(request, legs, LegRoles.ALL_SHARES) instanceof Read.Good<List<Wanted>> counted)
                || counted.equals(divide())) {
            return Plan.refuse(why);
        }
        if (legs.stream().noneMatch(Wanted::isRelative)) {
            return submit(counted, partitions);
        }
        return isIdUsed(payers(counted.value()).get(0), partitions)
                .then(isUsed -> isUsed ? submit(counted, partitions) : Plan.refuse(why));
    }

    private static List<String> payers(List<Wanted> some) {
        return some.stream().map(leg -> leg.text(WalletFields.FROM)).distinct().toList();
    }

    private Step<Wallets, Boolean> isIdUsed(String payer, int partitions) {
        return new RemotePayers.FindUse(Wallets.name(request.tenant(), payer), id.value()).inAny(partitions);
    }

    /** The payers whose shares are nothing. The stored group lacks them, but its id counts for them too. */
    private List<String> idlePayers(List<Wanted> kept) {
        List<String> paying = payers(kept);
        return payers(legs).stream().filter(payer -> !paying.contains(payer)).toList();
    }

    private Step<Wallets, Answer> submit(Read<List<Wanted>> divided, int partitions) {
        List<String> idle = divided instanceof Read.Good<List<Wanted>> good ? idlePayers(good.value()) : List.of();
        Read<Verb.Intent<Wallets>> read =
                divided.then(kept -> GroupEndpoint.intent(request, referenced(kept), idle, reference));
        if (read instanceof Read.Bad<Verb.Intent<Wallets>> bad) {
            return Plan.refuse(bad.why());
        }
        Verb.Intent<Wallets> intent = ((Read.Good<Verb.Intent<Wallets>>) read).value();
        // The plan of the intent claims the id for idle payers, and a single partition would skip it.
        Step<Wallets, Answer> submitted = partitions == 1 && !idle.isEmpty()
                ? intent.spread().orElseThrow().apply(ONLY_PARTITION).begin(partitions)
                : Plan.submit(intent);
        return intent.command() instanceof HoldGroup group
                ? submitted.then(answer -> withAmounts(answer, group, partitions))
                : submitted;
    }

    /** The holds that a group places keep its reference, and a capture keeps that of its hold beside it. */
    private List<Wanted> referenced(List<Wanted> kept) {
        return kept.stream()
                .map(leg -> leg.with(WalletFields.REFERENCE, ownReference(leg).orElse("")))
                .toList();
    }

    private Optional<String> ownReference(Wanted leg) {
        return switch (leg.op()) {
            case HOLD -> reference;
            case CAPTURE ->
                Optional.ofNullable(orders.get(hold(leg).key())).filter(text -> !reference.equals(Optional.of(text)));
            default -> Optional.empty();
        };
    }

    /** Only the partition of a hold knows what a capture has moved. The success stands even if that cannot be read. */
    private Step<Wallets, Answer> withAmounts(Answer answer, HoldGroup group, int partitions) {
        if (!(answer instanceof Answer.Accepted done) || done.success() != Answer.Success.DONE) {
            return Plan.done(answer);
        }
        WantedPayment wanted = new WantedPayment(
                request,
                group.first().from().text(),
                id,
                Optional.empty(),
                Optional.empty(),
                Optional.of(WantedPayment.TRANSFER));
        return new TransferSearch<>(
                        wanted,
                        new TransferEndpoints.ShowTransfer(),
                        single -> Plan.done(answer),
                        Optional.of(
                                found -> Plan.done(Answer.done(new ExtendedDocument(done.document(), amounts(found))))))
                .begin(partitions)
                .recover(why -> Plan.done(answer));
    }

    private static Document amounts(Transaction group) {
        List<Document> moved = group.legs().stream()
                .map(part -> WalletDocuments.leg(part.leg(), part.transfer(), part.money()))
                .toList();
        return out -> out.list("legs", moved);
    }
}
