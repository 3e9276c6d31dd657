package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.runs.SourceStepped.Kind;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/** An event of each step, for the golden files. */
public final class StepSamples {
    private static final Link LINK = new Link(1, 3, 0x21);
    private static final Optional<Posting> ACCOUNT =
            Optional.of(new Posting(0x33, 0x34, 0x35, 0x36, 0x37, 0, Skips.NONE));
    private static final Voucher VOUCHER = Voucher.of(Transfer.of(CommandId.of("t-1"), 7, "alice", "bob", 0x31, 0x99));

    private StepSamples() {}

    public static Map<String, Event<Wallets>> all() {
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("SourceStepped-reserved", atSource(Kind.RESERVED, 0, 0));
        samples.put("SourceStepped-settled", atSource(Kind.SETTLED, 0, 2));
        samples.put("SourceStepped-tried", atSource(Kind.TRIED, 0, 0));
        samples.put("SourceStepped-decided", atSource(Kind.DECIDED, 0, 1));
        samples.put("SourceStepped-cancelled", atSource(Kind.CANCELLED, 6, 2));
        samples.put("SourceStepped-finished", atSource(Kind.FINISHED, 0, 4));
        samples.put("DestinationStepped-credit", atDestination(Demand.CREDIT, 0));
        samples.put("DestinationStepped-try", atDestination(Demand.TRY, 6));
        samples.put("DestinationStepped-confirm", atDestination(Demand.CONFIRM, 0));
        List<Mark> marks = List.of(new Mark(0x50, 0x61, 0), new Mark(0x1234, 0x60, Long.MIN_VALUE));
        Id128 payee = new Id128(0x41, 0x42);
        samples.put("SagaStepped-reserved", atSource(Kind.RESERVED, 0, 0).compact());
        samples.put(
                "SagaStepped-settled",
                new SourceStepped(Kind.SETTLED, 6, LINK, 0x33, ACCOUNT, payee, VOUCHER, marks).compact());
        samples.put("SagaStepped-credited", atDestination(Demand.CREDIT, 0).compact());
        samples.put("SagaQueued", new SagaQueued(atSource(Kind.RESERVED, 0, 0)).compact());
        return samples;
    }

    private static SourceStepped atSource(Kind kind, int code, int count) {
        List<Mark> marks = LongStream.range(0, count)
                .mapToObj(i -> new Mark(0x50 + i, 0x60 + i, 0x70 + i))
                .toList();
        return new SourceStepped(
                kind,
                code,
                LINK,
                0x33,
                kind == Kind.FINISHED ? Optional.empty() : ACCOUNT,
                new Id128(0x41, 0x42),
                VOUCHER,
                marks);
    }

    private static DestinationStepped atDestination(Demand demand, int code) {
        return new DestinationStepped(demand, code, LINK, code == 0 ? ACCOUNT : Optional.empty(), 0x51, 0x52, VOUCHER);
    }
}
