package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Source;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.HoldFact.Posted;
import io.windlass.server.simulation.wallet.TriedFact.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A committed event of a group with hold legs, or of a capture that runs like one. */
interface LegFact extends TriedFact {
    int CAPTURE_BEGUN = 0x019C;
    int CAPTURE_ENDED = 0x019D;
    int LEGS_MOVED = 0x01A8;
    int LEGS_REFUSED = 0x01A9;
    int LEGS_BEGUN = 0x01AA;
    int LEGS_ENDED = 0x01AB;
    int PART_TRIED = 0x01AD;
    int PART_ENDED = 0x01AE;
    int PART_HEARD = 0x01AF;

    int TRANSFER = 1;
    int HOLD = 2;
    int CAPTURE = 3;
    int VOID = 4;

    /**
     * A leg as it was requested.
     *
     * @param wanted its accounts and amount, under the id of its hold
     * @param from the payer's partition
     * @param to the receiver's
     * @param part the amount of a capture as text; empty for all that is left
     */
    record Step(int index, int op, Fact.Wanted wanted, int from, int to, long seconds, String part, boolean isFinal) {
        Pledges.Id hold() {
            return new Pledges.Id(wanted.from(), wanted.id());
        }
    }

    /** The legs under an id. */
    record Request(Ledger.Id id, List<Step> legs) {
        List<Step> paidIn(int partition) {
            return legs.stream().filter(leg -> leg.from() == partition).toList();
        }

        List<Step> own() {
            return paidIn(legs.get(0).from());
        }
    }

    /** The first event of a group. */
    record Origin(int coordinator, long sequence) {}

    /** The legs that one partition tries in one round. */
    record Part(Origin origin, int partition, boolean isReceiving) {}

    /** The coordinator has done all legs at once, or has refused one. */
    record AtOnce(Request request, Optional<Failure> no, List<Posted> accounts) implements LegFact {}

    /** The coordinator has tried the legs of its own payers. */
    record Opening(Request request, List<Posted> accounts) implements LegFact {}

    /** A partition has tried its part, or refuses. */
    record PartTry(int sender, long number, Part part, Optional<Failure> no, List<Posted> accounts)
            implements LegFact, Taken {}

    /** A partition has confirmed or cancelled its part. */
    record PartEnd(int sender, long number, Part part, boolean isConfirmed, List<Posted> accounts)
            implements LegFact, Taken {}

    /** The coordinator has received a part's answer; the last answer ends the group. */
    record PartReply(int sender, long number, Part part, boolean isLast) implements LegFact, Taken {}

    static boolean has(int type) {
        return type == CAPTURE_BEGUN || type == CAPTURE_ENDED || (type >= LEGS_MOVED && type <= PART_HEARD);
    }

    /** Reads an event of a type that it {@link #has}. */
    static LegFact read(int type, Source source) {
        return switch (type) {
            case LEGS_MOVED -> new AtOnce(request(source), Optional.empty(), TriedFact.accounts(source));
            case LEGS_REFUSED -> new AtOnce(request(source), Optional.of(TriedFact.failure(source)), List.of());
            case LEGS_BEGUN -> {
                Request request = request(source);
                Fact.wanted(source);
                yield new Opening(request, TriedFact.accounts(source));
            }
            case CAPTURE_BEGUN -> capture(source);
            default -> message(type, source);
        };
    }

    private static LegFact message(int type, Source source) {
        int sender = source.u32();
        long number = source.u64();
        if (type == PART_ENDED) {
            return new PartEnd(sender, number, part(source), source.u8() == 1, TriedFact.accounts(source));
        }
        if (type != PART_TRIED) {
            source.position(source.position() + 32);
            return new PartReply(sender, number, part(source), type != PART_HEARD);
        }
        Part part = part(source);
        source.position(source.position() + 36);
        HoldFact.words(source);
        legs(source);
        source.u64();
        return new PartTry(sender, number, part, TriedFact.possibleFailure(source), TriedFact.accounts(source));
    }

    private static LegFact capture(Source source) {
        source.u32();
        Pledges.Id hold = new Pledges.Id(source.text(), HoldFact.words(source));
        Ledger.Id id = new Ledger.Id(hold.scope(), HoldFact.words(source));
        Fact.Wanted wanted = new Fact.Wanted(hold.hold(), 0, 0, hold.from(), source.text(), "", 0);
        String part = source.text();
        boolean isFinal = source.u8() == 1;
        if ((source.u8() & 2) != 0) {
            Fact.note(source);
        }
        Step leg = new Step(0, CAPTURE, wanted, source.u32(), source.u32(), 0, part, isFinal);
        Fact.wanted(source);
        source.u64();
        return new Opening(new Request(id, List.of(leg)), TriedFact.accounts(source));
    }

    private static Part part(Source source) {
        return new Part(new Origin(source.u32(), source.u64()), source.u32(), source.u8() == 1);
    }

    private static Request request(Source source) {
        String id = HoldFact.words(source);
        source.u32();
        List<Step> legs = legs(source);
        source.u8();
        return new Request(new Ledger.Id(legs.get(0).wanted().from(), id), legs);
    }

    private static List<Step> legs(Source source) {
        List<Step> legs = new ArrayList<>();
        for (int count = source.u32(); count > 0; count--) {
            int index = source.u8();
            int op = source.u8();
            String payer = source.text();
            int from = source.u32();
            String receiver = source.text();
            int to = source.u32();
            long amount = source.u64();
            int currency = source.u16();
            Fact.Wanted wanted = new Fact.Wanted(HoldFact.words(source), currency, amount, payer, receiver, "", 0);
            long seconds = source.u64();
            String part = source.text();
            int flags = source.u8();
            if ((flags & 2) != 0) {
                Fact.note(source);
            }
            Violation.unless((flags & 4) == 0, "the simulated edge foresees no leg that funds another");
            legs.add(new Step(index, op, wanted, from, to, seconds, part, (flags & 1) != 0));
        }
        return legs;
    }
}
