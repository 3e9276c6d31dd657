package io.windlass.features.wallet.api;

import io.windlass.features.wallet.api.LegsType.Wanted;
import io.windlass.features.wallet.api.MoneyFlow.LegRoles;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.HoldLookup;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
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
            return submit(divide(), partitions).recover(why -> countEveryLeg(why, partitions));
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

    /** Without a rest all sizes are given, so any payer whose shares add up will do. */
    private Read<List<Wanted>> divide() {
        List<String> payees = legs.stream().map(this::receiver).toList();
        MoneyFlow flow = new MoneyFlow(
                legs.stream().filter(leg -> Split.counts(leg.op())).toList(), leg -> payees.get(leg.index()));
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
        return partitions == 1 && !idle.isEmpty()
                ? intent.spread().orElseThrow().apply(ONLY_PARTITION).begin(partitions)
                : Plan.submit(intent);
    }

    /** The holds that a group places keep its reference. */
    private List<Wanted> referenced(List<Wanted> kept) {
        return kept.stream()
                .map(leg -> leg.op() == HoldLeg.Op.HOLD ? leg.with(WalletFields.REFERENCE, reference.orElse("")) : leg)
                .toList();
    }
}
