package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Source;
import io.windlass.server.simulation.wallet.HoldFact.Posted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A committed event of a TC/C request that spans partitions. */
interface TriedFact extends Fact {
    int FIRST = 0x019A;
    int LAST = 0x01A7;
    int HOLD_TRIED = 0x019A;
    int HOLD_ANSWERED = 0x019B;
    int MOVED = 0x01A0;
    int REFUSED = 0x01A1;
    int BEGUN = 0x01A2;
    int HEARD = 0x01A3;
    int ENDED = 0x01A4;
    int TRIED = 0x01A5;
    int BRANCH_ENDED = 0x01A6;
    int WITHDRAWN = 0x01BC;
    int LEGS_WITHDRAWN = 0x01BD;
    int ABANDONED = 0x01BE;

    /** The names by which a group or a hold is known to the other partitions. */
    record Key(Id128 account, Id128 id) {}

    /** A transfer, and the partitions of its accounts: 0 for that of the first payer. */
    record Leg(Fact.Wanted wanted, int from, int to) {}

    /** Several transfers, or a single one that is done like them. */
    record Group(List<Leg> legs, boolean isSingle) {
        Fact.Wanted first() {
            return legs.get(0).wanted();
        }
    }

    /** The leg that could not be done, and the code of the reason. */
    record Failure(int leg, int code) {}

    /** An event that a message has caused. */
    interface Taken extends TriedFact {
        int sender();

        long number();
    }

    /** The first payer's partition refuses. */
    record Refused(Group group, Failure no) implements TriedFact {}

    /** The group ran in one partition. */
    record Moved(Group group, List<Posted> accounts) implements TriedFact {}

    /** The first payer's partition has reserved its part. */
    record Begun(Group group, List<Posted> accounts) implements TriedFact {}

    /** A try waits, and a later event takes its message again. */
    record Deferred(int sender, long number) implements Taken {}

    /** Another partition has reserved its part, or refuses. */
    record Tried(int sender, long number, Key key, Optional<Failure> no, List<Posted> accounts) implements Taken {}

    /** The coordinator has received a participant's answer, which may confirm the group. */
    record Heard(int sender, long number, Key key, boolean isDecision, List<Posted> accounts) implements Taken {}

    /** A participant has settled or released its money. */
    record BranchEnded(int sender, long number, Key key, boolean isConfirmed, List<Posted> accounts) implements Taken {}

    /** The group has ended. */
    record Ended(
            int sender,
            long number,
            Group group,
            Optional<Failure> no,
            long fromBalance,
            long toBalance,
            List<Posted> accounts)
            implements Taken {}

    /** A hold for another partition was reserved if the code is 0, otherwise refused. */
    record HoldTried(Fact.Wanted wanted, int partition, int code, List<Posted> accounts) implements TriedFact {}

    /** The other partition accepted the hold if the code is 0; otherwise the hold is released. */
    record HoldAnswered(int sender, long number, Fact.Wanted wanted, long seconds, int code, List<Posted> accounts)
            implements Taken {}

    /** A hold's money has arrived, or was released. */
    record Paid(int sender, long number, Key key, long paid, long released, Posted to) implements Taken {}

    /** A group has been cancelled as by {@code end}, but its id stays free. */
    record Withdrawal(int sender, long number, Taken end) implements Taken {}

    /** Reads an event of a try that waits, or has waited in vain. */
    static TriedFact ofWait(int type, Source source) {
        if (type == TRY_DEFERRED) {
            return new Deferred(source.u32(), source.u64());
        }
        if (type == ABANDONED) {
            if (source.u8() == 1) {
                return taken(TRIED, source);
            }
            source.u8();
            return LegFact.read(LegFact.PART_TRIED, source);
        }
        Taken end = (Taken) (type == LEGS_WITHDRAWN ? LegFact.read(LegFact.LEGS_ENDED, source) : taken(ENDED, source));
        return new Withdrawal(end.sender(), end.number(), end);
    }

    /** Reads an event of a type from {@link #FIRST} to {@link #LAST}. */
    static TriedFact read(int type, Source source) {
        return switch (type) {
            case HOLD_TRIED -> {
                Fact.Wanted wanted = Fact.wanted(source);
                source.u64();
                int partition = source.u32();
                source.u8();
                int code = source.u8() == 0 ? 0 : source.u8();
                if (code != 0) {
                    source.u64();
                }
                yield new HoldTried(wanted, partition, code, accounts(source));
            }
            case MOVED -> new Moved(group(source), accounts(source));
            case REFUSED -> new Refused(group(source), failure(source));
            case BEGUN -> new Begun(group(source), accounts(source));
            default -> taken(type, source);
        };
    }

    private static TriedFact taken(int type, Source source) {
        int sender = source.u32();
        long number = source.u64();
        Key key = new Key(source.u128(), source.u128());
        if (type == TRIED) {
            source.u32();
            skipShares(source);
            return new Tried(sender, number, key, possibleFailure(source), accounts(source));
        }
        if (type == BRANCH_ENDED) {
            source.u32();
            boolean isConfirmed = source.u8() == 1;
            skipShares(source);
            return new BranchEnded(sender, number, key, isConfirmed, accounts(source));
        }
        if (type == LAST) {
            source.u32();
            long paid = source.u64();
            long released = source.u64();
            for (int count = released < 0 ? source.u8() : 0; count > 0; count--) {
                skipShare(source);
            }
            skipShare(source);
            return new Paid(sender, number, key, paid, released & Long.MAX_VALUE, HoldFact.posted(source));
        }
        source.position(source.position() + 21);
        Optional<Failure> no = possibleFailure(source);
        long balance = source.u64();
        if (type == HEARD) {
            boolean isDecision = source.u8() == 1;
            skipShares(source);
            return new Heard(sender, number, key, isDecision, accounts(source));
        }
        if (type == HOLD_ANSWERED) {
            Fact.Wanted wanted = Fact.wanted(source);
            long seconds = source.u64();
            source.position(source.position() + 5);
            int code = no.map(Failure::code).orElse(0);
            return new HoldAnswered(sender, number, wanted, seconds, code, accounts(source));
        }
        return ended(sender, number, balance, source);
    }

    private static TriedFact ended(int sender, long number, long toBalance, Source source) {
        source.position(source.position() + 40);
        Group group = group(source);
        int steps = source.u32();
        source.position(source.position() + steps * 21 + 5);
        Optional<Failure> no = possibleFailure(source);
        long fromBalance = source.u64();
        return new Ended(sender, number, group, no, fromBalance, toBalance, accounts(source));
    }

    private static void skipShares(Source source) {
        for (int count = source.u32(); count > 0; count--) {
            skipShare(source);
        }
    }

    /** With the names that it has for statements. */
    private static void skipShare(Source source) {
        boolean isNoted = source.u32() < 0;
        source.position(source.position() + 48);
        source.text();
        source.text();
        if (isNoted) {
            Fact.note(source);
        }
    }

    private static Group group(Source source) {
        List<Leg> legs = new ArrayList<>();
        for (int count = source.u32(); count > 0; count--) {
            legs.add(new Leg(Fact.wanted(source), source.u32(), source.u32()));
        }
        source.u8();
        return new Group(legs, source.u8() == 1);
    }

    static Optional<Failure> possibleFailure(Source source) {
        return source.u8() == 0 ? Optional.empty() : Optional.of(failure(source));
    }

    static Failure failure(Source source) {
        Failure failure = new Failure(source.u32(), source.u8());
        source.u64();
        return failure;
    }

    static List<Posted> accounts(Source source) {
        List<Posted> accounts = new ArrayList<>();
        for (int count = source.u32(); count > 0; count--) {
            accounts.add(HoldFact.posted(source));
        }
        return accounts;
    }
}
