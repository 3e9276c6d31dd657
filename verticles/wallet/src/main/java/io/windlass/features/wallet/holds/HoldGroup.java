package io.windlass.features.wallet.holds;

import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.CrossingCommand;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Executes several legs or none, of which at least one places, captures or voids a hold. Across
 * partitions it uses TC/C with two rounds of tries, because only the payer's partition knows the
 * amount and the currency of a capture, and whether its hold has a receiver:
 *
 * <pre>
 *   coordinator, where the first payer is       partition of a {@link GroupPart}
 *   HoldGroupBegun  tries its own payers  --TryPart--&gt;  PartTried  the other payers
 *   PartHeard                             --TryPart--&gt;  PartTried  receivers outside their
 *                                                                  payer's partition
 *   PartHeard       has decided           --EndPart--&gt;  PartEnded  confirmed or cancelled
 *   HoldGroupEnded
 * </pre>
 *
 * <p>The coordinator sends to itself as to any other partition. A try claims its holds, so that
 * neither another request nor their expiry can make the confirm fail.
 *
 * @param id the client-chosen id, scoped to the first payer
 * @param tenant the owning tenant
 * @param legs in their order
 * @param isAwaited whether the client waits for the final outcome
 */
@Message(value = 0x011D, format = 2)
public record HoldGroup(CommandId id, int tenant, List<HoldLeg> legs, boolean isAwaited)
        implements CrossingCommand, Spending {
    private static final int LEG_BYTES = 1_024;

    /** A list in a row has at most 65,535 bytes, and each part repeats the note. */
    private static final int LEGS_BYTES_MAX = 60_000;

    /** The first leg as requested, under the id of the group. */
    public Transfer first() {
        return legs.get(0).transfer(id, tenant).with(note());
    }

    /** The first leg if it is a transfer: stripes move a transfer, and never a hold. */
    public Optional<Transfer> routedBy() {
        return legs.get(0).op() == HoldLeg.Op.TRANSFER ? Optional.of(first()) : Optional.empty();
    }

    /** The description and metadata of the group. */
    public Note note() {
        return legs.get(0).note();
    }

    /** The partition of the first payer. */
    public int coordinator() {
        return legs.get(0).from().partition();
    }

    /** The legs whose payer is in {@code partition}, and those that fund one of them. */
    List<HoldLeg> paidIn(int partition) {
        return legs.stream()
                .filter(leg -> leg.from().partition() == partition || leg.funds(partition))
                .toList();
    }

    /** The partitions of the payers, without the coordinator's, in order. */
    List<Integer> otherPayers() {
        return legs.stream()
                .map(leg -> leg.from().partition())
                .filter(partition -> partition != coordinator())
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public Growth growth(Wallets decided) {
        return legs.stream().anyMatch(leg -> leg.op() == HoldLeg.Op.HOLD) ? Growth.CHANGE : Growth.NONE;
    }

    @Override
    public int bytes() {
        return LEG_BYTES * legs.size()
                + (note().hasText() ? Metadata.COMMAND_BYTES : 0)
                + (legs.stream().anyMatch(leg -> leg.note().own().isPresent()) ? Metadata.COMMAND_BYTES : 0);
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        for (HoldLeg leg : legs) {
            if (leg.terms().holdId().isInFuture(moment.timeNanos())) {
                return Transfer.inFuture();
            }
            Optional<Outcome<Wallets>> early = leg.amount() == 0
                    ? Optional.empty()
                    : leg.transfer(id, tenant).decideShape(state, moment);
            if (early.isPresent()) {
                return early.get();
            }
        }
        if (id.isInFuture(moment.timeNanos())) {
            return Transfer.inFuture();
        }
        return routedBy()
                .flatMap(leg -> state.stripes().misrouted(leg, moment))
                .or(() -> first().recall(state))
                .orElseGet(() -> claims(state, moment).before(state, () -> decideNew(state, moment)));
    }

    /** The payers that the id counts for: all but those that place a hold under it. */
    public List<HoldLeg.Side> payers() {
        List<String> holders = legs.stream()
                .filter(leg -> leg.op() == HoldLeg.Op.HOLD
                        && leg.terms().holdId().value().equals(id.value()))
                .map(leg -> leg.from().account())
                .toList();
        return legs.stream()
                .map(HoldLeg::from)
                .filter(payer -> !holders.contains(payer.account()))
                .distinct()
                .toList();
    }

    /** The claims of the id for the other payers whose names belong to this partition. */
    private ClaimIds claims(Wallets state, Moment moment) {
        return ClaimIds.ofGroup(
                first(),
                payers().stream()
                        .filter(payer -> state.stripes()
                                .isHome(
                                        Wallets.name(tenant, payer.account()),
                                        payer.partition() == coordinator(),
                                        moment))
                        .map(payer -> Wallets.name(tenant, payer.account())),
                moment);
    }

    private Outcome<Wallets> decideNew(Wallets state, Moment moment) {
        for (HoldLeg leg : legs) {
            long capture = CaptureIds.usedAlone(state, tenant, id, leg);
            if (capture != 0) {
                return new Outcome.Recalled<>(capture);
            }
        }
        LegRun run = LegRun.trying(state, tenant, id, moment);
        Optional<FailedLeg> failure = run.pay(paidIn(coordinator()));
        if (failure.isPresent()) {
            return Outcome.logged(new HoldGroupEvent.HoldGroupRefused(this, failure.get()));
        }
        if (otherPayers().isEmpty() && run.owed().isEmpty()) {
            return claiming(state, new HoldGroupEvent.HoldGroupMoved(this, run.applied()));
        }
        Sink stored = new Sink(LEG_BYTES);
        legs.forEach(leg -> leg.write(stored));
        if (stored.length() > LEGS_BYTES_MAX) {
            return GroupTransfer.tooLong();
        }
        return backlog(state)
                .orElseGet(() -> claiming(state, new HoldGroupEvent.HoldGroupBegun(this, run.first(), run.reserved())));
    }

    private Outcome<Wallets> claiming(Wallets state, Event<Wallets> event) {
        return CaptureIds.claiming(event, state, tenant, id, legs, coordinator());
    }

    /** Refuses the group for now if the channel to one of its partitions is full. */
    Optional<Outcome<Wallets>> backlog(Wallets state) {
        return legs.stream()
                .flatMap(leg -> Stream.of(leg.from(), leg.to()))
                .flatMap(side -> Crossings.refusal(state.channels(), side.partition()).stream())
                .findFirst()
                .map(Outcome::answered);
    }

    @Override
    public long touch(Wallets state) {
        long touched = first().touch(state);
        for (HoldLeg leg : legs) {
            touched += state.needId(Wallets.name(tenant, leg.from().account()), id.value());
        }
        for (HoldLeg leg : paidIn(coordinator())) {
            touched += leg.touch(state, tenant);
        }
        return touched;
    }

    @Override
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        Differences differs = new Differences();
        if (first instanceof HoldGroupEvent event) {
            differs.compare("legs", normalized(), event.group().normalized());
            note().compare(event.group().note(), differs);
        } else {
            differs.add(GroupTransfer.isOfGroup(first) ? "legs" : Transfer.OPERATION);
        }
        return WalletDocuments.mismatch(instance(), differs, moment);
    }

    private List<HoldLeg> normalized() {
        return legs.stream().map(HoldLeg::normalized).toList();
    }

    /** The fields that identify this request in a problem response. */
    Document instance() {
        return first().instance("transfers/group");
    }

    @Override
    public Key outcomeKey() {
        return Key.of(first().from().name(), id.value());
    }

    @Override
    public List<Transfer> spent() {
        return legs.stream().map(leg -> leg.transfer(id, tenant)).toList();
    }

    @Override
    public Transfer spentBy(int index) {
        return leg(index).transfer(id, tenant);
    }

    HoldLeg leg(int index) {
        return legs.stream().filter(leg -> leg.index() == index).findFirst().orElseThrow();
    }

    /** Whether another request is changing a hold of one of its legs. */
    public boolean needsBusyHold(Wallets state) {
        return legs.stream().anyMatch(leg -> Holds.of(state).isBusy(leg.holdKey(tenant)));
    }

    /** Whether it captures or voids, and so may change a receiver that no leg names. */
    public boolean endsHolds() {
        return legs.stream().anyMatch(leg -> leg.op() == HoldLeg.Op.CAPTURE || leg.op() == HoldLeg.Op.VOID);
    }
}
