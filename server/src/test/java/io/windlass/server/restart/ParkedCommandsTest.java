package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.contract.ReadRequest;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A command that waits for the files of ids holds up only those that must follow it. */
class ParkedCommandsTest {
    private static final Limits.State AGEING = new Limits.State(1L << 40, 1L << 40, 1L << 40, new Limits.Ids(5, 20));

    private final Machine machine = new Machine(new SimulatedDisk(() -> 0), AGEING)
            .withSlowReader(20_000_000)
            .boot();
    private final Map<String, Long> sequences = new TreeMap<>();

    ParkedCommandsTest() {
        machine.open("bank", "external");
        machine.open("alice", "customer");
        for (int id = 0; id < 100; id++) {
            machine.transfer("old-" + id, "bank", "alice");
        }
        machine.time()
                .until(() -> machine.notes().stream()
                                .filter(note -> note.startsWith("sealed"))
                                .count()
                        >= 4);
        machine.transfer("evicts", "bank", "alice");
    }

    @Test
    void otherRequestsOvertakeABatchWhichKeepsItsOwnOrder() {
        batch("a", "old-1", "b");
        batch("c");
        single("d");
        assertOrder("old-1", "c", "d", "a", "b");
    }

    @Test
    void singleCommandsKeepTheirOrderWhileABatchOvertakes() {
        single("old-1");
        single("a");
        batch("b");
        single("c");
        assertOrder("old-1", "b", "a", "c");
    }

    @Test
    void waitingBatchesAreDecidedOldestFirst() {
        batch("old-1", "a");
        batch("old-2", "b");
        batch("c");
        assertOrder("old-1", "old-2", "c", "a", "b");
    }

    @Test
    void anIdThatAnOvertakerUsesIsNotExecutedAgain() {
        long before = machine.partition().committed().sequence();
        batch("old-1", "a", "b");
        batch("a");
        assertOrder("old-1", "a", "b");
        assertEquals(before + 2, machine.partition().committed().sequence());
    }

    @Test
    void aParkedBatchIsAnsweredWhenThePartitionStops() {
        batch("old-1", "a");
        machine.partition().tick();
        machine.partition().stop(() -> {});
        assertEquals(Map.of("old-1", 0L, "a", 0L), sequences);
    }

    private void assertOrder(String... ids) {
        machine.runUntil(() -> sequences.size() == ids.length);
        assertEquals(
                List.of(ids),
                sequences.keySet().stream()
                        .sorted(Comparator.comparing(sequences::get))
                        .toList());
    }

    private void single(String id) {
        machine.begin(
                reply -> sequences.put(id, reply.positions().get(0).sequence()),
                "POST /v1/transfers",
                Machine.transferFields(id, "bank", "alice"));
    }

    private void batch(String... ids) {
        submit(machine.features().get(0), List.of(ids));
    }

    private <S> void submit(Feature<S> wallet, List<String> ids) {
        Endpoint<S> endpoint = wallet.endpoints().stream()
                .filter(one -> (one.method() + " " + one.path()).equals("POST /v1/transfers"))
                .findFirst()
                .orElseThrow();
        List<Command<S>> commands = new ArrayList<>();
        for (String id : ids) {
            Map<String, Object> raw = Map.of(
                    "from_account",
                    "bank",
                    "to_account",
                    "alice",
                    "amount",
                    "1.00",
                    "currency",
                    "USD",
                    "transaction_id",
                    id);
            var request = (Read.Good<Request>) ReadRequest.read(0, machine.shared(), endpoint.fields(), raw);
            new Dispatch<>(wallet, machine.partition(), (command, then) -> commands.add(command))
                    .serve(endpoint.verb(), request.value(), reply -> {});
        }
        machine.partition()
                .submit(
                        wallet,
                        new ListedItems<>(commands, ids, sequences),
                        IntStream.range(0, ids.size()).toArray(),
                        () -> {});
    }

    /** A batch of command objects that records the sequence of each answer, or 0. */
    private record ListedItems<S>(List<Command<S>> commands, List<String> ids, Map<String, Long> sequences)
            implements PackedItems<S> {
        @Override
        public Command<S> command(int index) {
            return commands.get(index);
        }

        @Override
        public int count() {
            return commands.size();
        }

        @Override
        public int commandBytes() {
            return 1;
        }

        @Override
        public int partition(int index, int partitions) {
            return 0;
        }

        @Override
        public Optional<Event<S>> usual(S state, int index, Moment moment) {
            return Optional.empty();
        }

        @Override
        public void logged(int index, Event<S> event, Moment moment) {}

        @Override
        public void answered(int index, Answer answer, boolean replayed) {
            sequences.put(ids.get(index), 0L);
        }

        @Override
        public void stands(int index, int partition, long sequence) {
            sequences.put(ids.get(index), sequence);
        }

        @Override
        public Optional<Unavailable.Reason> unavailable(int index) {
            return Optional.empty();
        }
    }
}
