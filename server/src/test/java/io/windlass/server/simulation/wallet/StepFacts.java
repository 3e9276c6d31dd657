package io.windlass.server.simulation.wallet;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.server.simulation.wallet.HoldFact.Posted;
import io.windlass.server.simulation.wallet.TriedFact.Failure;
import io.windlass.server.simulation.wallet.TriedFact.Group;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses the events of transfers that cross in runs into the facts of their protocols. The sender
 * of a step is the negated number of its partition, and its number the sender's sequence.
 */
final class StepFacts {
    static final int COMPACT = 0x01D2;
    static final int QUEUED = 0x01D3;

    private static final int AT_SOURCE = 0x01D0;
    private static final int AT_DESTINATION = 0x01D1;

    private static final int[] MARKS = {0, 2, 0, 1, 2, 4};
    private static final int FINISHED = 5;

    private StepFacts() {}

    static boolean has(int type) {
        return type == AT_SOURCE || type == AT_DESTINATION;
    }

    static Fact read(int type, Source source) {
        return type == AT_SOURCE ? atSource(source) : atDestination(source);
    }

    /** A step of a Saga, which names its own account by a handle of {@code accountIds}. */
    static Fact compact(Source source, Map<Long, String> accountIds) {
        int step = source.u8();
        long handle = source.u64();
        long posted = source.zigzag();
        long held = source.varint();
        source.varint();
        Fact.Touched account = new Fact.Touched(handle, posted, held, source.varint(), source.u8());
        source.raw(account.levels() * Long.BYTES);
        source.varint();
        int other = (int) source.varint();
        source.varint();
        Fact.Wanted wanted = wanted(source, accountIds.getOrDefault(handle, ""));
        if (step == 0) {
            return new Fact.Reserved(wanted, account);
        }
        if (step == 2) {
            return new Fact.Credited(-other, source.varint(), wanted, 0, account);
        }
        source.u128();
        int code = source.u8();
        source.varint();
        source.u64();
        long number = source.varint();
        source.zigzag();
        return new Fact.Ended(-other, number, wanted, code, source.zigzag(), other, account);
    }

    private static Fact.Wanted wanted(Source source, String own) {
        Sink whole = new Sink(128).raw(source.raw((int) source.varint()));
        Source texts = new Source(source.raw((int) source.varint()));
        whole.u32((int) source.varint()).u16((int) source.varint()).u64(source.varint());
        for (String id : List.of(texts.text(), texts.text())) {
            whole.text(id.isEmpty() ? own : id);
        }
        return Fact.wanted(new Source(whole.raw(texts.raw(texts.remaining())).toBytes()));
    }

    private static Fact atSource(Source source) {
        int kind = source.u8();
        int code = source.u8();
        source.u16();
        int other = source.u16();
        source.u64();
        List<Posted> accounts = kind == FINISHED ? List.of() : List.of(HoldFact.posted(source));
        source.position(source.position() + (kind == FINISHED ? 24 : 16));
        Fact.Wanted wanted = Fact.wanted(new Source(source.blob()));
        long number = 0;
        long toBalance = 0;
        long fromBalance = 0;
        for (int i = 0; i < MARKS[kind]; i++) {
            number = source.u64();
            source.u64();
            fromBalance = toBalance;
            toBalance = source.u64();
        }
        Group group = new Group(List.of(new TriedFact.Leg(wanted, 0, other)), true);
        return switch (kind) {
            case 0 -> new Fact.Reserved(wanted, touched(accounts));
            case 1 -> new Fact.Ended(-other, number, wanted, code, toBalance, other, touched(accounts));
            case 2 -> new TriedFact.Begun(group, accounts);
            case 3 -> new TriedFact.Heard(-other, number, Groups.key(wanted), true, accounts);
            default -> new TriedFact.Ended(-other, number, group, failure(code), fromBalance, toBalance, accounts);
        };
    }

    private static Fact atDestination(Source source) {
        int demand = source.u8();
        int code = source.u8();
        source.u16();
        int other = source.u16();
        source.u64();
        List<Posted> accounts = code == 0 ? List.of(HoldFact.posted(source)) : List.of();
        long number = source.u64();
        source.u64();
        Fact.Wanted wanted = Fact.wanted(new Source(source.blob()));
        return switch (demand) {
            case 0 -> new Fact.Credited(-other, number, wanted, code, touched(accounts));
            case 1 -> new TriedFact.Tried(-other, number, Groups.key(wanted), failure(code), accounts);
            default -> new TriedFact.BranchEnded(-other, number, Groups.key(wanted), true, accounts);
        };
    }

    private static Optional<Failure> failure(int code) {
        return code == 0 ? Optional.empty() : Optional.of(new Failure(0, code));
    }

    private static Fact.Touched touched(List<Posted> accounts) {
        return accounts.stream()
                .map(one -> new Fact.Touched(one.handle(), one.posted(), one.held(), one.previous(), one.levels()))
                .findFirst()
                .orElse(new Fact.Touched(0, 0, 0, 0, 0));
    }
}
