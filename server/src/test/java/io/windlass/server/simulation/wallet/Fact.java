package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Source;
import io.windlass.server.simulation.harness.Guests;
import io.windlass.server.simulation.harness.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A committed event, parsed independently of the product's codec. */
public interface Fact {
    int OPENED = 0x0181;
    int CHANGED_FIRST = 0x0182;
    int CHANGED_LAST = 0x0185;
    int TRANSFERRED = 0x0186;
    int REFUSED = 0x0187;
    int CURRENCY_REGISTERED = 0x0188;
    int EDITION_ADOPTED = 0x0189;
    int RESERVED = 0x018A;
    int RESERVE_REFUSED = 0x018B;
    int CREDIT_DECIDED = 0x018C;
    int ENDED = 0x018D;
    int NOTED = 0x0196;
    int NOTED_REFUSED = 0x0197;
    int STRIPED = 0x01B0;
    int STRIPES_ORDERED = 0x01B1;
    int STRIPE_SYNCED = 0x01B2;
    int STRIPE_REPORTED = 0x01B3;
    int TRY_DEFERRED = 0x01B7;
    int STRIPES_CHOSEN = 0x01B8;
    int CLAIMED = 0x01C0;
    int CHECKPOINTS_BEGUN = 0x01C5;
    int VOLUMES_BEGUN = 0x01E9;
    int DATES_INDEXED = 0x01ED;
    int REVERSALS_ARCHIVED = 0x01C9;
    int INDEXED = 0x01CD;
    int FORMAT_RAISED = 0x0F82;
    int SPLIT_MARKED = 0x0F85;
    int DIVIDED = 0x0F87;
    int CONFIRMED = 0x01FF;

    /** The first and the last event of another feature's orders to the wallet. */
    int ORDERED = 0x01F0;

    int ACCOUNT_CLAIMED = 0x01F4;

    /** The upper byte of the events of hotels. */
    int HOTEL = 0x06;

    /** The upper byte of the events of the queue. */
    int QUEUE = 0x08;

    /** The upper byte of the events of payments. */
    int PAYMENT = 0x07;

    /** An account was opened. */
    record Opened(long handle, String accountId, int currency, int kind, long limit) implements Fact {}

    /** An account was frozen, unfrozen, closed or given a limit. */
    record Changed(
            long handle, long previous, int state, long limit, long posted, long held, long incoming, long version)
            implements Fact {}

    /** One side of a transfer. */
    record Side(long handle, long posted, long previous, int levels) {}

    /** Money moved. */
    record Moved(String id, int currency, long amount, Side from, Side to) implements Fact {}

    /** A transfer was finally refused; an account is named by handle, or by id if it has none. */
    record Refused(
            String id,
            int code,
            int currency,
            long amount,
            long available,
            long from,
            long to,
            String fromId,
            String toId)
            implements Fact {}

    /**
     * A transfer as it was requested.
     *
     * @param reverses the id of the transfer whose money it gives back, empty if it is none
     * @param original the amount of that one
     * @param hasDetails whether it follows the rules of format 3
     */
    record Wanted(
            String id,
            int currency,
            long amount,
            String from,
            String to,
            String reverses,
            long original,
            boolean hasDetails) {
        Wanted(String id, int currency, long amount, String from, String to, String reverses, long original) {
            this(id, currency, amount, from, to, reverses, original, false);
        }
    }

    /** A transfer with a note was done in one partition if the code is 0, or refused. */
    record Noted(Wanted wanted, int code, List<HoldFact.Posted> accounts) implements Fact {}

    /** The account that a step of such a transfer touches. */
    record Touched(long handle, long posted, long held, long previous, int levels) {}

    /** Money is held for another partition. */
    record Reserved(Wanted wanted, Touched from) implements Fact {}

    /** The source's partition refuses a transfer to another one. */
    record ReserveRefused(Wanted wanted, int code, long available) implements Fact {}

    /** Another partition's money was given to an account if the code is 0, or refused. */
    record Credited(int sender, long number, Wanted wanted, int code, Touched to) implements Fact {}

    /** The held money was settled if the code is 0, otherwise released. */
    record Ended(int sender, long number, Wanted wanted, int code, long toPosted, int partition, Touched from)
            implements Fact {}

    /** A message between the stripes of an account was received. */
    record Synced(int sender, long number) implements Fact {}

    /** Messages were acknowledged, so their sender deletes them. */
    record Confirmed(int receiver, long number) implements Fact {}

    /** A numbered change that every partition must apply. */
    sealed interface Shared extends Fact {
        long change();
    }

    /** An event that moves no money: a round of {@link Guests}, or another feature's order. */
    record Stirred() implements Fact {}

    /** The first event of a child. */
    record Divided() implements Fact {}

    /** A currency was registered. */
    record Registered(long change, int number, int scale, String code, String name) implements Shared {}

    /** A version of the currency table was adopted. */
    record Adopted(long change, int edition) implements Shared {}

    /** The events of a frame, each with the hash of its bytes. */
    static List<Hashed> read(byte[] bytes, int count, Map<Long, String> accountIds) {
        List<Hashed> facts = new ArrayList<>();
        Source source = new Source(bytes);
        for (int i = 0; i < count; i++) {
            int start = source.position();
            int length = source.u32();
            int type = source.u16();
            int version = source.u16();
            Violation.unless(version == 1 || type >>> 8 == PAYMENT, "an event has another version than 1");
            long hash = Hashes.hash64(bytes, start, length);
            byte[] body = Arrays.copyOfRange(bytes, source.position(), start + length);
            Fact fact = type == StepFacts.COMPACT || type == StepFacts.QUEUED
                    ? StepFacts.compact(new Source(body), accountIds)
                    : one(type, new Source(body));
            if (fact instanceof Opened opened) {
                accountIds.put(opened.handle(), opened.accountId());
            }
            facts.add(new Hashed(fact, hash));
            source.position(start + length);
        }
        return facts;
    }

    /** An event with the hash of its bytes. */
    record Hashed(Fact fact, long hash) {}

    private static Fact one(int type, Source source) {
        if (type == OPENED) {
            long handle = source.u64();
            source.u32();
            return new Opened(handle, source.text(), source.u16(), source.u8(), source.u64());
        }
        if (type >= CHANGED_FIRST && type <= CHANGED_LAST) {
            return changed(source);
        }
        if (type == TRANSFERRED) {
            return moved(source);
        }
        if (type == CURRENCY_REGISTERED) {
            return new Registered(source.u64(), source.u16(), source.u8(), source.text(), source.text());
        }
        if (type == EDITION_ADOPTED) {
            return new Adopted(source.u64(), source.u16());
        }
        if ((type >= RESERVED && type <= ENDED) || StepFacts.has(type)) {
            return crossing(type, source);
        }
        if (type >= HoldFact.FIRST && type <= HoldFact.LAST) {
            return HoldFact.read(type, source);
        }
        if (type == NOTED) {
            return new Noted(wanted(source), 0, List.of(HoldFact.posted(source), HoldFact.posted(source)));
        }
        if (type == NOTED_REFUSED) {
            return new Noted(wanted(source), source.u8(), List.of());
        }
        if (LegFact.has(type)) {
            return LegFact.read(type, source);
        }
        if (type >= TriedFact.FIRST && type <= TriedFact.LAST) {
            return TriedFact.read(type, source);
        }
        if (type == STRIPE_SYNCED || type == STRIPE_REPORTED) {
            return new Synced(source.u32(), source.u64());
        }
        if (type == CONFIRMED) {
            return new Confirmed(source.u32(), source.u64());
        }
        if (movesNoMoney(type) || type == DIVIDED) {
            return type == DIVIDED ? new Divided() : new Stirred();
        }
        if (type == TRY_DEFERRED || (type >= TriedFact.WITHDRAWN && type <= TriedFact.ABANDONED)) {
            return TriedFact.ofWait(type, source);
        }
        Violation.unless(type == REFUSED, "an event of a type nobody knows: " + type);
        return refused(source);
    }

    private static Fact crossing(int type, Source source) {
        if (StepFacts.has(type)) {
            return StepFacts.read(type, source);
        }
        if (type == RESERVED || type == RESERVE_REFUSED) {
            Wanted wanted = wanted(source);
            source.u32();
            source.u8();
            return type == RESERVED
                    ? new Reserved(wanted, touched(source))
                    : new ReserveRefused(wanted, source.u8(), source.u64());
        }
        int sender = source.u32();
        long number = source.u64();
        if (type == CREDIT_DECIDED) {
            Wanted wanted = wanted(source);
            int code = source.u8();
            Touched nobody = new Touched(0, 0, 0, 0, 0);
            return new Credited(sender, number, wanted, code, code == 0 ? touched(source) : nobody);
        }
        source.position(source.position() + 32);
        int code = source.u8();
        long toPosted = source.u64();
        source.position(source.position() + 16);
        Wanted wanted = wanted(source);
        int partition = source.u32();
        source.position(source.position() + 16);
        return new Ended(sender, number, wanted, code, toPosted, partition, touched(source));
    }

    static Wanted wanted(Source source) {
        int flags = source.u8();
        String id = words(source.u128(), (flags & 1) != 0, source);
        source.u32();
        int currency = source.u16();
        long amount = source.u64();
        String from = source.text();
        String to = source.text();
        Note note = (flags & 2) == 0 ? new Note("", 0, false) : note(source);
        return new Wanted(id, currency, amount, from, to, note.reverses(), note.original(), note.hasDetails());
    }

    /** The parts of a note that rules depend on. */
    record Note(String reverses, long original, boolean hasDetails) {}

    static Note note(Source source) {
        source.text();
        for (int texts = source.u8(); texts > 0; texts--) {
            source.text();
            source.text();
        }
        int flags = source.u8();
        if ((flags & 3) == 3) {
            flags = (flags & ~3) | source.u8();
            skipOwner(source);
        }

        String reverses = "";
        long original = 0;
        if ((flags & 3) != 0) {
            boolean hasText = source.u8() == 1;
            reverses = words(source.u128(), hasText, source);
            original = source.u64();
        }
        Violation.unless((flags & 8) == 0, "nobody here reverses a capture or a leg");
        if ((flags & 4) != 0) {
            source.u32();
            source.text();
        }
        return new Note(reverses, original, (flags & 4) != 0);
    }

    private static void skipOwner(Source source) {
        source.text();
        source.u8();
        source.text();
        source.varint();
        source.u8();
        if (source.u8() == 1) {
            source.text();
            source.u64();
            source.zigzag();
        }
    }

    private static Touched touched(Source source) {
        int levels = source.u8();
        return new Touched(source.u64(), source.u64(), source.u64(), source.u64(), levels);
    }

    private static Fact changed(Source source) {
        source.u8();
        int state = source.u8();
        source.position(source.position() + 6);
        return new Changed(
                source.u64(),
                source.u64(),
                state,
                source.u64(),
                source.u64(),
                source.u64(),
                source.u64(),
                source.u64());
    }

    private static Fact moved(Source source) {
        boolean hasText = source.u8() == 1;
        int levels = source.u8();
        int currency = source.u16();
        source.u32();
        Id128 id = source.u128();
        long from = source.u64();
        long to = source.u64();
        long amount = source.u64();
        source.u64();
        long fromPosted = source.u64();
        long toPosted = source.u64();
        long fromPrevious = source.u64();
        long toPrevious = source.u64();
        return new Moved(
                words(id, hasText, source),
                currency,
                amount,
                new Side(from, fromPosted, fromPrevious, levels & 0xF),
                new Side(to, toPosted, toPrevious, levels >>> 4));
    }

    private static Fact refused(Source source) {
        boolean hasText = source.u8() == 1;
        int code = source.u8();
        int currency = source.u16();
        source.u32();
        Id128 value = source.u128();
        long from = source.u64();
        long to = source.u64();
        long amount = source.u64();
        source.u64();
        long available = source.u64();
        String id = words(value, hasText, source);
        String fromId = from == 0 ? source.text() : "";
        String toId = to == 0 ? source.text() : "";
        return new Refused(id, code, currency, amount, available, from, to, fromId, toId);
    }

    /** The log stores a text id as text, and a UUID as 128 bits. */
    static String words(Id128 id, boolean hasText, Source source) {
        return hasText ? source.text() : new UUID(id.high(), id.low()).toString();
    }

    private static boolean movesNoMoney(int type) {
        return type == Guests.STIRRED
                || type >>> 8 == HOTEL
                || type >>> 8 == QUEUE
                || type >>> 8 == PAYMENT
                || type == CLAIMED
                || type == CHECKPOINTS_BEGUN
                || type == VOLUMES_BEGUN
                || type == DATES_INDEXED
                || type == REVERSALS_ARCHIVED
                || type == INDEXED
                || type == STRIPED
                || type == STRIPES_CHOSEN
                || type == STRIPES_ORDERED
                || type == FORMAT_RAISED
                || type == SPLIT_MARKED
                || (type >= ORDERED && type <= ACCOUNT_CLAIMED);
    }
}
