package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes several transfers or none. Across partitions it tries, then confirms or cancels (TC/C):
 *
 * <pre>
 *   coordinator, where the first source is     each other partition
 *   GroupBegun   reserves     --TryBranch-->   BranchTried   reserves, or refuses
 *   GroupHeard   has decided  --EndBranch-->   BranchEnded   moves the money, or sets it free
 *   GroupEnded
 * </pre>
 *
 * <p>The decision stands in the coordinator's log: whoever leads it next goes on from there. Money
 * that is reserved on both sides can be moved whatever has become of the accounts.
 *
 * @param legs the transfers, at least one
 * @param isAwaited whether the sender wants to hear the outcome
 * @param isSingle whether it is a single transfer that is to be done like this
 */
@Message(value = 0x0116, format = 2)
public record GroupTransfer(List<Leg> legs, boolean isAwaited, boolean isSingle) implements CrossingCommand, Spending {
    private static final int LEG_BYTES = 512;

    /** A message, like a list in a row, has at most 65,535 bytes. */
    private static final int SHARES_BYTES_MAX = 65_000;

    /** A transfer to another partition. */
    public static GroupTransfer single(Transfer transfer, int partition, boolean isAwaited) {
        return new GroupTransfer(List.of(new Leg(transfer, Leg.HERE, partition)), isAwaited, true);
    }

    public Transfer first() {
        return legs.get(0).transfer();
    }

    CommandId id() {
        return first().id();
    }

    /** The other partitions that take part, in order. */
    List<Integer> others() {
        Leg only = legs.get(0);
        if (legs.size() == 1 && only.from() == Leg.HERE && only.to() != Leg.HERE) {
            return List.of(only.to());
        }
        TreeSet<Integer> others = new TreeSet<>();
        legs.forEach(leg -> Stream.of(leg.from(), leg.to()).forEach(others::add));
        others.remove(Leg.HERE);
        return List.copyOf(others);
    }

    @Override
    public int bytes() {
        return LEG_BYTES * legs.size()
                + (first().note().hasText() ? Metadata.COMMAND_BYTES : 0)
                + (legs.stream().anyMatch(leg -> leg.transfer().note().own().isPresent()) ? Metadata.COMMAND_BYTES : 0);
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        for (Leg leg : legs) {
            Optional<Outcome<Wallets>> early = leg.transfer().decideShape(state, moment);
            if (early.isPresent()) {
                return early.get();
            }
        }
        return state.stripes()
                .misrouted(first(), moment)
                .or(() -> first().recall(state))
                .orElseGet(() -> claims(state, moment).before(state, () -> decideNew(state, moment)));
    }

    /** The claims of the id for the other payers whose names belong to this partition. */
    private ClaimIds claims(Wallets state, Moment moment) {
        return ClaimIds.ofGroup(
                first(),
                legs.stream()
                        .filter(leg ->
                                state.stripes().isHome(leg.transfer().from().name(), leg.from() == Leg.HERE, moment))
                        .map(leg -> leg.transfer().from().name()),
                moment);
    }

    /** Records the reversals that the coordinator's accounts pay, or undoes that. */
    void reverse(Wallets state, boolean isUndone) {
        if (first().note().original().isPresent()) {
            Share.reverse(state, Share.of(legs, Leg.HERE), isUndone);
        }
    }

    private Outcome<Wallets> decideNew(Wallets state, Moment moment) {
        List<Share> own = Share.of(legs, Leg.HERE);
        Changes changes = new Changes(state);
        List<Integer> others = others();
        Optional<FailedLeg> failure = others.isEmpty() ? changes.move(own) : changes.reserve(own);
        if (failure.isPresent()) {
            return Outcome.logged(new GroupEvent.GroupRefused(this, failure.get()));
        }
        if (others.isEmpty()) {
            return Outcome.logged(new GroupEvent.GroupMoved(this, changes.postings()));
        }
        if (!isSingle && legsBytes() > SHARES_BYTES_MAX) {
            return tooLong();
        }
        for (int other : others) {
            if (!isSingle
                    && Share.of(legs, other).stream().mapToInt(Share::bytes).sum() > SHARES_BYTES_MAX) {
                return tooLong();
            }
            Optional<Unavailable> full = state.crossings().refusal(other);
            if (full.isPresent()) {
                return Outcome.answered(full.get());
            }
        }
        Event<Wallets> begun = new GroupEvent.GroupBegun(this, changes.postings());
        return isSingle
                ? Outcome.preferring(state.crossing(first(), true, others.get(0), moment), begun)
                : Outcome.logged(begun);
    }

    private int legsBytes() {
        Sink sink = new Sink(LEG_BYTES);
        legs.forEach(leg -> leg.write(sink));
        return sink.length();
    }

    /** Refuses a group whose legs do not fit into a row or a message. */
    public static Outcome<Wallets> tooLong() {
        return WalletCommand.malformed(
                FieldType.INVALID_FIELD, "legs", "the ids of the legs are too long: use fewer legs or a shorter id");
    }

    @Override
    public long touch(Wallets state) {
        long touched = 0;
        for (Leg leg : legs) {
            touched += leg.transfer().touch(state);
        }
        return touched;
    }

    @Override
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        if (isSingle) {
            return first().mismatch(state, first, moment);
        }
        Differences differs = new Differences();
        if (first instanceof GroupEvent event && event.isGroup()) {
            // The legs of a full reversal follow from what was left to reverse.
            if (!reversesRest() || !event.group().reversesRest()) {
                differs.compare("legs", transfers(), event.group().transfers());
            }
            first().note().compare(event.group().first().note(), differs);
        } else {
            differs.add(isOfGroup(first) ? "legs" : Transfer.OPERATION);
        }
        return WalletDocuments.mismatch(instance(), differs, moment);
    }

    /** Whether {@code event} has taken its id for a group. */
    public static boolean isOfGroup(Event<Wallets> event) {
        return event instanceof IdsClaimed || (event instanceof TransferEvent other && other.isGroup());
    }

    /** The members that a problem has about it. */
    Document instance() {
        return first().instance("transfers/group");
    }

    private List<Transfer> transfers() {
        return legs.stream()
                .map(leg -> leg.transfer()
                        .with(Note.NONE
                                .ofLeg(leg.transfer().note().own().flatMap(Remark::texts))
                                .reversing(leg.transfer().note().original())))
                .toList();
    }

    @Override
    public Key outcomeKey() {
        return Key.of(first().from().name(), id().value());
    }

    @Override
    public List<Transfer> spent() {
        return legs.stream().map(Leg::transfer).toList();
    }

    @Override
    public Transfer spentBy(int index) {
        return IntStream.range(0, legs.size())
                .filter(i -> i + legs.get(i).skipped() == index)
                .mapToObj(i -> legs.get(i).transfer())
                .findFirst()
                .orElseThrow();
    }

    private boolean reversesRest() {
        return first().note().original().filter(Note.Original::isRest).isPresent();
    }
}
