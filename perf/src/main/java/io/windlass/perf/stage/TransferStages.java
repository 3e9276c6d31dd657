package io.windlass.perf.stage;

import io.windlass.base.wire.Sink;
import io.windlass.edge.json.JsonReader;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.perf.bench.load.BenchAccounts;
import io.windlass.perf.bench.load.JsonTransfers;
import io.windlass.server.systems.Features;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** The cost of one transfer in each stage inside the node, from its body to its answer. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TransferStages {
    private static final String PATH = "/v1/transfers";
    private static final int TRANSFERS = 1 << 10;

    /** The number of accounts. */
    @Param("10000")
    public int accounts;

    private final Sink sink = new Sink(1 << 10);
    private BenchAccounts names;
    private JsonTransfers samples;
    private byte[] body;
    private Map<String, Object> members;
    private Prepared<?> prepared;
    private int next;

    /** A ledger with prepared new transfers and one duplicate. */
    private record Prepared<S>(
            BareFeature<S> ledger, List<Command<S>> commands, List<Event<S>> events, Command<S> repeated) {
        Object decide(int at) {
            return ledger.decide(commands.get(at));
        }

        Object decideAgain() {
            return ledger.decide(repeated);
        }

        int encode(int at, Sink sink) {
            sink.clear();
            events.get(at).write(sink);
            return sink.length();
        }

        Object reply(int at) {
            return ledger.reply(events.get(at));
        }

        Object read(Map<String, Object> members) {
            return ledger.command("POST", PATH, members, List.of());
        }
    }

    /** Opens accounts and makes transfers. */
    @Setup
    public void prepare() {
        names = BenchAccounts.unopened(accounts);
        samples = new JsonTransfers(names);
        prepared = prepare(Features.all().get(0));
        String transfer = samples.next();
        body = transfer.getBytes(StandardCharsets.ISO_8859_1);
        members = BareFeature.members(transfer);
    }

    private <S> Prepared<S> prepare(Feature<S> feature) {
        BareFeature<S> ledger = new BareFeature<>(feature);
        for (int i = 0; i < accounts; i++) {
            // External accounts need no money first.
            ledger.post(
                    "PUT",
                    "/v1/accounts/{account_id}",
                    "{\"currency\":\"USD\",\"kind\":\"external\"}",
                    List.of(names.customer(i)));
        }
        List<Command<S>> commands = new ArrayList<>();
        List<Event<S>> events = new ArrayList<>();
        for (int i = 0; i < TRANSFERS; i++) {
            Command<S> command = ledger.command("POST", PATH, BareFeature.members(samples.next()), List.of());
            commands.add(command);
            events.add(ledger.event(command));
        }
        String again = samples.next();
        ledger.post("POST", PATH, again, List.of());
        Command<S> repeated = ledger.command("POST", PATH, BareFeature.members(again), List.of());
        return new Prepared<>(ledger, commands, events, repeated);
    }

    /** Parses JSON bytes into members. */
    @Benchmark
    public Object decodeJson() {
        return JsonReader.read(body);
    }

    /** Converts members to a command: checks fields, parses amounts and hashes ids. */
    @Benchmark
    public Object readCommand() {
        return prepared.read(members);
    }

    /** Decides a command that is accepted. */
    @Benchmark
    public Object decide() {
        return prepared.decide(step());
    }

    /** Decides a command whose id was used before. */
    @Benchmark
    public Object findDuplicate() {
        return prepared.decideAgain();
    }

    /** Encodes an event. */
    @Benchmark
    public int encodeEvent() {
        return prepared.encode(step(), sink);
    }

    /** Renders the answer as JSON. */
    @Benchmark
    public Object renderReply() {
        return prepared.reply(step());
    }

    private int step() {
        next = (next + 1) % TRANSFERS;
        return next;
    }
}
