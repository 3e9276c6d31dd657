package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.features.wallet.tcc.TccPhases;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The coordinator's state of an unfinished {@link HoldGroup}.
 *
 * @param id the scope and the id of the request
 * @param first the first leg with its amount, for the list of transfers in transit
 * @param capture present if the group stands for a single {@link CaptureAcross}
 */
public record OpenHoldGroup(
        OpenGroup.Id id, HoldGroup group, Transfer first, Optional<Capture> capture, Progress progress) {
    public static final RecordTable<OpenGroup.Id, OpenHoldGroup> ROWS =
            RecordTable.of("open-hold-groups", OpenGroup.Id.class, OpenHoldGroup.class);

    /**
     * The values that the answer to a single capture needs.
     *
     * @param remaining the remainder of the hold before the capture, minor units
     * @param fromBalance the payer's posted balance after the confirm
     * @param toBalance the receiver's
     */
    record Capture(Wish wish, long remaining, long fromBalance, long toBalance) {
        private Capture heard(HearPart reply) {
            return reply.part().isReceiving()
                    ? new Capture(wish, remaining, fromBalance, reply.balance())
                    : new Capture(wish, remaining, reply.balance(), toBalance);
        }
    }

    /** A capture as this row stores it; its note is that of the group. */
    record Wish(HoldCommand.Target target, CommandId id, String to, String amount, boolean isFinal, boolean isAcross) {
        static Wish of(HoldCommand.CaptureHold request) {
            return new Wish(
                    request.target(),
                    request.id(),
                    request.to(),
                    request.amount(),
                    request.isFinal(),
                    request.isAcross());
        }

        HoldCommand.CaptureHold request(Note note) {
            return new HoldCommand.CaptureHold(target, id, to, amount, isFinal, isAcross, note);
        }
    }

    /**
     * The state of the group's TC/C rounds.
     *
     * @param steps the steps taken so far; the first one is the coordinator's try
     * @param tried the parts whose try has succeeded
     * @param awaited the parts that have yet to reply in this round
     * @param owed the amounts that no receiver has been asked to reserve yet
     * @param failure the first failed leg
     * @param isDecided whether the parts were told to confirm or cancel
     */
    record Progress(
            List<OpenGroup.Step> steps,
            List<GroupPart.Id> tried,
            List<GroupPart.Id> awaited,
            List<Owed> owed,
            Optional<FailedLeg> failure,
            boolean isDecided) {}

    /** Returns the group right after the coordinator's own try at {@code moment}. */
    static OpenHoldGroup of(
            OpenGroup.Id id,
            HoldGroup group,
            Transfer first,
            Optional<Capture> capture,
            List<Owed> owed,
            Moment moment) {
        IntFunction<GroupPart.Id> payers =
                partition -> new GroupPart.Id(moment.partition(), moment.sequence(), partition, false);
        Progress progress = new Progress(
                List.of(OpenGroup.Step.of(OpenGroup.Kind.TRIED, moment)),
                List.of(payers.apply(group.coordinator())),
                group.otherPayers().stream().map(payers::apply).toList(),
                owed,
                Optional.empty(),
                false);
        return new OpenHoldGroup(id, group, first, capture, progress);
    }

    /** The first failed leg so far. */
    public Optional<FailedLeg> failure() {
        return progress.failure;
    }

    /** The events with which the parts have confirmed their legs. */
    public List<Moment> confirms() {
        return progress.steps.stream()
                .filter(step -> step.kind() == OpenGroup.Kind.CONFIRMED)
                .map(OpenGroup.Step::moment)
                .toList();
    }

    /** The position and time of the first event. */
    public Moment begun() {
        return progress.steps.get(0).moment();
    }

    /** Keeps the coordinator's own reservation and asks the other partitions. */
    void begin(Wallets state, LegsReserved reserved, Moment moment) {
        GroupPart own = part(progress.tried.get(0), group.paidIn(group.coordinator()));
        reserved.evolve(state, own.at(moment), moment);
        for (GroupPart.Id other : progress.awaited) {
            ask(state, part(other, group.paidIn(other.partition())), moment);
        }
        goOn(state, moment);
    }

    boolean awaits(GroupPart.Id part) {
        return progress.awaited.contains(part);
    }

    /** The holds that it has claimed in its own partition, if it still waits for a hold in another one. */
    Stream<Hold.Id> claimsWhileWaiting() {
        boolean waits = !progress.isDecided
                && progress.awaited.stream()
                        .anyMatch(
                                other -> !other.isReceiving() && !claims(other).isEmpty());
        return waits ? claims(progress.tried.get(0)).stream() : Stream.empty();
    }

    private List<Hold.Id> claims(GroupPart.Id payers) {
        return part(payers, group.paidIn(payers.partition())).claims();
    }

    /** Returns a copy with a reply recorded. */
    OpenHoldGroup heard(HearPart reply) {
        boolean isTried = reply.step().kind() == OpenGroup.Kind.TRIED;
        Progress next = new Progress(
                join(progress.steps, List.of(reply.step())),
                join(progress.tried, isTried ? List.of(reply.part()) : List.of()),
                progress.awaited.stream()
                        .filter(one -> !one.equals(reply.part()))
                        .toList(),
                join(progress.owed, reply.owed()),
                Stream.concat(progress.failure.stream(), reply.failure().stream())
                        .min(Comparator.comparingInt(FailedLeg::leg)),
                progress.isDecided);
        return new OpenHoldGroup(id, group, first, capture.map(one -> one.heard(reply)), next);
    }

    /** Whether every part has been confirmed or cancelled. */
    boolean isOver() {
        return progress.isDecided && progress.awaited.isEmpty();
    }

    /** Starts the next round if all replies are there, and stores the group. */
    void goOn(Wallets state, Moment moment) {
        if (!progress.awaited.isEmpty()) {
            Holds.of(state).keep(this);
        } else if (progress.failure.isEmpty() && !progress.owed.isEmpty()) {
            Holds.of(state).keep(round(askReceivers(state, moment), false));
        } else {
            boolean isConfirmed = progress.failure.isEmpty();
            for (GroupPart.Id part : progress.tried) {
                state.channels().send(moment, address(part), to -> new EndPart(to, part, isConfirmed));
            }
            Holds.of(state).keep(round(progress.tried, true));
        }
    }

    /** Ends the group with the reply {@code last}, and records the outcome of its id. */
    void end(Wallets state, HearPart last, Moment moment) {
        state.channels().receive(last.arrival());
        Holds.of(state).end(this);
        state.decide(new DecidedId(id.account(), id.group(), moment.sequence(), 0));
    }

    private List<GroupPart.Id> askReceivers(Wallets state, Moment moment) {
        SortedMap<Integer, List<HoldLeg>> byPartition = new TreeMap<>();
        for (Owed owed : progress.owed.stream()
                .sorted(Comparator.comparingInt(Owed::leg))
                .toList()) {
            HoldLeg leg = group.leg(owed.leg()).with(owed.amount(), owed.currency());
            byPartition
                    .computeIfAbsent(leg.to().partition(), any -> new ArrayList<>())
                    .add(leg);
        }
        List<GroupPart.Id> asked = new ArrayList<>();
        byPartition.forEach((partition, legs) -> {
            GroupPart.Id part = new GroupPart.Id(begun().partition(), begun().sequence(), partition, true);
            ask(state, part(part, List.copyOf(legs)), moment);
            asked.add(part);
        });
        return List.copyOf(asked);
    }

    private OpenHoldGroup round(List<GroupPart.Id> awaited, boolean isDecided) {
        Progress next = new Progress(progress.steps, progress.tried, awaited, List.of(), progress.failure, isDecided);
        return new OpenHoldGroup(id, group, first, capture, next);
    }

    private GroupPart part(GroupPart.Id part, List<HoldLeg> legs) {
        List<HoldLeg> noted = new ArrayList<>(legs);
        noted.set(0, legs.get(0).with(group.note().ofLeg(legs.get(0).note().own())));
        return new GroupPart(part, id, group.tenant(), group.id(), List.copyOf(noted), 0);
    }

    private static void ask(Wallets state, GroupPart part, Moment moment) {
        state.channels().send(moment, address(part.id()), to -> new TryPart(to, part));
    }

    private static int address(GroupPart.Id part) {
        return ChannelAddress.of(part.partition(), Crossings.SYSTEM);
    }

    private static <T> List<T> join(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** The completed and pending phases of a group with hold legs. */
    public Phases phases() {
        List<Phases.Row> rows = TccPhases.taken(progress.steps(), progress.failure());
        int coordinator = progress.steps().get(0).partition();
        String end = progress.failure().isEmpty() ? TccPhases.CONFIRM : TccPhases.CANCEL;
        for (GroupPart.Id part : progress.awaited()) {
            rows.add(new Phases.Row(
                    part.partition() == coordinator ? Phases.SOURCE : Phases.DESTINATION,
                    part.partition(),
                    progress.isDecided() ? end : TccPhases.TRY,
                    "PENDING",
                    Optional.empty(),
                    Optional.empty()));
        }
        return new Phases(TccPhases.TCC, rows);
    }
}
