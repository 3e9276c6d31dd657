package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.layout.ResultLayout;
import io.windlass.base.layout.TransferLayout;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.RunFeature;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.feature.PackedFeature;
import io.windlass.kernel.feature.contract.KnownTable;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.OutgoingRun;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packed transfers on a partition that is its own other side, with the test as its courier. */
class PackedCrossingTest {
    /** More than a frame holds. */
    private static final int COUNT = 150;

    private static final int DESTINATION_FROZEN = 1_030;
    private static final int UNKNOWN_HANDLE = 1_104;

    private final Wallet<?> wallet = new Wallet<>(new WalletFeature());

    @ParameterizedTest
    @ValueSource(ints = {0, TransferLayout.TCC})
    void eachTransferOfAFrameGetsItsOwnOutcome(int flags) {
        wallet.send(flags);
        assertFalse(wallet.isDone);

        wallet.carryAll();

        assertTrue(wallet.isDone);
        long paid = 0;
        for (int i = 0; i < COUNT; i++) {
            int expected = i % 10 == 3 ? DESTINATION_FROZEN : i % 50 == 7 ? UNKNOWN_HANDLE : 0;
            assertEquals(expected, wallet.u16(i, ResultLayout.CODE_AT), "transfer " + i);
            if (expected == 0) {
                paid += i + 1;
                assertEquals(ResultLayout.FROM_KNOWN | ResultLayout.TO_KNOWN, wallet.u16(i, ResultLayout.FLAGS_AT));
                assertEquals(-paid, wallet.u64(i, ResultLayout.FIRST_AT));
                assertEquals(paid, wallet.u64(i, ResultLayout.SECOND_AT));
            }
        }
    }

    @Test
    void transfersWhoseOtherSideIsSilentAreAnsweredAsPending() {
        wallet.send(0);

        wallet.machine.runUntil(() -> wallet.isDone);

        assertEquals(0, wallet.u16(0, ResultLayout.CODE_AT));
        assertEquals(ResultLayout.PENDING, wallet.u16(COUNT - 1, ResultLayout.FLAGS_AT));
        byte[] answered = wallet.packed.results().clone();
        wallet.carryAll();
        assertArrayEquals(answered, wallet.packed.results());
    }

    @Test
    void waitingTransfersHaveAnUnknownOutcomeWhenTheLeaderChanges() {
        wallet.send(0);

        wallet.machine.partition().following(Optional.of("other"));

        assertTrue(wallet.isDone);
        assertEquals(Optional.of(Unavailable.Reason.OUTCOME_UNKNOWN), wallet.packed.unavailable(0));
        assertEquals(UNKNOWN_HANDLE, wallet.u16(7, ResultLayout.CODE_AT));
    }

    @Test
    void theReplyToARunTellsHowFarTheReceiverIs() {
        wallet.send(0);
        List<Run> runs = wallet.machine.partition().departures().stream()
                .map(OutgoingRun::run)
                .toList();

        assertEquals(0, wallet.received(Run.empty(1)));
        assertEquals(-1, wallet.received(runs.get(1)));
        assertEquals(runs.get(0).last(), wallet.received(runs.get(0)));
        assertEquals(runs.get(1).last(), wallet.received(Run.join(runs)));
        assertEquals(runs.get(1).last(), wallet.received(Run.empty(1)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nothingOvertakesATransferThatIsLeftToARetry(boolean staysPacked) {
        wallet.packBehindUnreadReceiver("ann>bob", "bob>bank", "cat>ann", "dan>bank");

        wallet.decide(staysPacked);

        assertEquals(
                List.of(0, 1, 2, 3),
                IntStream.range(0, 5)
                        .filter(i -> wallet.packed.unavailable(i).isPresent())
                        .boxed()
                        .toList());
        assertEquals(0, wallet.u16(4, ResultLayout.CODE_AT));
    }

    private static final class Wallet<S extends ChannelState> {
        private final RunFeature<S> feature;
        private final Machine machine;
        private Packed<S> packed;
        private boolean isDone;

        Wallet(RunFeature<S> feature) {
            this.feature = feature;
            this.machine = new Machine(new SimulatedDisk(() -> 0), Limits.State.DEFAULT, List.of(feature)).boot();
        }

        /** Returns when all transfers have begun. */
        void send(int flags) {
            long payer = open(Slots.idIn(0, 0, 2), "external");
            long payee = open(Slots.idIn(0, 1, 2), "customer");
            String cold = IntStream.range(0, 99)
                    .mapToObj(i -> "cold-" + i)
                    .filter(id -> Slots.of(0, id) >= Slots.COUNT / 2)
                    .findFirst()
                    .orElseThrow();
            long frozen = open(cold, "customer");
            machine.call("POST /v1/accounts/{account_id}/freeze", "account_id", cold, "direction", "credit");
            pack(
                    flags,
                    IntStream.range(0, COUNT)
                            .mapToObj(i -> List.of(payer, i % 10 == 3 ? frozen : i % 50 == 7 ? payee + 99 : payee))
                            .toList());
            int[] all = IntStream.range(0, COUNT).toArray();
            IntStream.of(all).forEach(index -> packed.across(index, 2, 0));
            packed.read(all, submit(packed.reading(all)));
            long before = machine.partition().committed().sequence();
            machine.partition().submit(feature, packed, all, () -> isDone = true);
            machine.runUntil(() -> machine.partition().committed().sequence() == before + COUNT - 3);
        }

        /** Packs a transfer from ann whose receiver's partition has not answered, and then {@code local} ones. */
        void packBehindUnreadReceiver(String... local) {
            Map<String, Long> handles = new HashMap<>(Map.of("bank", open("bank", "external")));
            for (String id : List.of("ann", "bob", "cat", "dan")) {
                handles.put(id, open(id, "customer"));
                machine.transfer(id, "bank", id);
            }
            List<List<Long>> pairs = new ArrayList<>();
            pairs.add(List.of(handles.get("ann"), open(Slots.idIn(0, 1, 2), "customer")));
            for (String pair : local) {
                pairs.add(Stream.of(pair.split(">", -1)).map(handles::get).toList());
            }
            pack(0, pairs);
            packed.across(0, 2, 0);
        }

        private void pack(int flags, List<List<Long>> pairs) {
            int currency = (int) AnswerNumbers.of(resolve(Slots.idIn(0, 1, 2)), "detail") & 0xFFFF;
            Sink bytes = new Sink(pairs.size() * TransferLayout.BYTES);
            for (int i = 0; i < pairs.size(); i++) {
                bytes.u64(1).u64(i).u64(pairs.get(i).get(0)).u64(pairs.get(i).get(1));
                bytes.u64(i + 1)
                        .u16(currency)
                        .u8(TransferLayout.TRANSFER)
                        .u8(flags)
                        .u32(0)
                        .u64(0)
                        .u64(0);
            }
            packed = PackedFeature.packedOf(feature)
                    .get(0)
                    .opener()
                    .open(new Packed.Caller(0, true), bytes.toBytes())
                    .orElseThrow();
        }

        /** Another node may forward a batch as single commands. */
        void decide(boolean staysPacked) {
            int[] all = IntStream.range(0, packed.count()).toArray();
            if (staysPacked) {
                machine.partition().submit(feature, packed, all, () -> isDone = true);
            } else {
                machine.partition()
                        .submitWhole(
                                all.length * 512, false, () -> IntStream.of(all).forEach(this::submitAlone));
            }
            machine.runUntil(() -> isDone);
        }

        private void submitAlone(int index) {
            var command =
                    (Read.Good<Command<S>>) packed.command(machine.partition().committed(feature), index);
            machine.partition().submit(feature, command.value(), reply -> {
                packed.answered(index, reply.answer(), false);
                isDone |= index == packed.count() - 1;
            });
        }

        void carryAll() {
            List<OutgoingRun> runs = machine.partition().departures();
            while (!runs.isEmpty()) {
                runs.forEach(one -> assertEquals(one.run().last(), received(one.run())));
                runs = machine.partition().departures();
            }
        }

        long received(Run run) {
            return AnswerNumbers.of(submit(feature.taking(run)), RunCommand.RECEIVED);
        }

        int u16(int index, int at) {
            return LittleEndian.u16(packed.results(), index * ResultLayout.BYTES + at);
        }

        long u64(int index, int at) {
            return LittleEndian.u64(packed.results(), index * ResultLayout.BYTES + at);
        }

        private long open(String id, String kind) {
            machine.open(id, kind);
            return AnswerNumbers.of(resolve(id), "handle");
        }

        private Answer resolve(String id) {
            List<Reply> replies = new ArrayList<>();
            machine.partition()
                    .ask(
                            feature,
                            PackedFeature.packedOf(feature)
                                    .get(0)
                                    .resolver()
                                    .handleOf(KnownTable.empty(feature), 0, id)
                                    .question(),
                            replies::add);
            return replies.get(0).answer();
        }

        private Answer submit(Command<S> command) {
            List<Reply> replies = new ArrayList<>();
            machine.partition().submit(feature, command, replies::add);
            machine.runUntil(() -> !replies.isEmpty());
            return replies.get(0).answer();
        }
    }
}
