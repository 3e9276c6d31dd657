package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Source;
import io.windlass.server.simulation.harness.Violation;
import java.math.BigInteger;
import java.util.Optional;
import java.util.UUID;

/** A committed event of a hold. */
interface HoldFact extends Fact {
    int FIRST = 0x0190;
    int LAST = 0x0195;
    int PLACED = 0x0190;
    int REFUSED = 0x0191;
    int CAPTURED = 0x0192;
    int CAPTURE_REFUSED = 0x0193;
    int VOIDED = 0x0194;

    /** An account after the event. */
    record Posted(long handle, long posted, long held, long incoming, long previous, int levels) {
        boolean isOf(Account account) {
            return BigInteger.valueOf(posted).equals(account.posted())
                    && BigInteger.valueOf(held).equals(account.held())
                    && BigInteger.valueOf(incoming).equals(account.incoming());
        }
    }

    /** A hold was placed, or refused if there is a code; {@code to} may be empty. */
    record Placed(Fact.Wanted wanted, long seconds, int code, Optional<Posted> from, Optional<Posted> to)
            implements HoldFact {}

    /** A hold was captured, or the capture was refused if there is a code. */
    record Captured(
            Pledges.Id hold,
            String id,
            String to,
            boolean isFinal,
            int code,
            long amount,
            long remaining,
            Optional<Posted> fromAfter,
            Optional<Posted> toAfter)
            implements HoldFact {}

    /** The rest of a hold was released; without an id, the hold has expired. */
    record Freed(Pledges.Id hold, String id, Posted from, Optional<Posted> to) implements HoldFact {}

    /** Reads an event of a type from {@link #FIRST} to {@link #LAST}. */
    static HoldFact read(int type, Source source) {
        if (type == PLACED || type == REFUSED) {
            Fact.Wanted wanted = Fact.wanted(source);
            long seconds = source.u64();
            return type == PLACED
                    ? new Placed(wanted, seconds, 0, Optional.of(posted(source)), possible(source))
                    : new Placed(wanted, seconds, source.u8(), Optional.empty(), Optional.empty());
        }
        if (type == CAPTURED || type == CAPTURE_REFUSED) {
            return captured(type, source);
        }
        String id = "";
        if (type == VOIDED) {
            source.u32();
            source.text();
            words(source);
            id = words(source);
        } else {
            source.position(source.position() + 32);
        }
        Left left = left(source);
        return new Freed(left.hold(), id, posted(source), possible(source));
    }

    private static HoldFact captured(int type, Source source) {
        source.u32();
        source.text();
        words(source);
        String id = words(source);
        String to = source.text();
        source.text();
        boolean isFinal = source.u8() == 1;
        if ((source.u8() & 2) != 0) {
            Fact.note(source);
        }
        Left left = left(source);
        long amount = type == CAPTURED ? source.u64() : 0;
        long released = type == CAPTURED ? source.u64() : 0;
        Violation.unless(released >= 0, "I8: less than nothing is given back");
        return type == CAPTURED
                ? new Captured(
                        left.hold(),
                        id,
                        to,
                        isFinal,
                        0,
                        amount,
                        left.remaining(),
                        Optional.of(posted(source)),
                        possible(source))
                : new Captured(
                        left.hold(),
                        id,
                        to,
                        isFinal,
                        source.u8(),
                        0,
                        left.remaining(),
                        Optional.empty(),
                        Optional.empty());
    }

    /** A hold, and what is left of it. */
    record Left(Pledges.Id hold, long remaining) {}

    private static Left left(Source source) {
        source.position(source.position() + 36);
        String id = words(source);
        String from = source.text();
        source.text();
        source.position(source.position() + 28);
        long remaining = source.u64();
        source.u32();
        return new Left(new Pledges.Id(from, id), remaining);
    }

    private static Optional<Posted> possible(Source source) {
        return source.u8() == 0 ? Optional.empty() : Optional.of(posted(source));
    }

    static Posted posted(Source source) {
        int levels = source.u8();
        Posted posted = new Posted(source.u64(), source.u64(), source.u64(), source.u64(), source.u64(), levels);
        source.position(source.position() + levels * Long.BYTES);
        return posted;
    }

    static String words(Source source) {
        long high = source.u64();
        long low = source.u64();
        String text = source.text();
        return text.isEmpty() ? new UUID(high, low).toString() : text;
    }
}
