package io.windlass.features.wallet.packed;

import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.layout.TransferLayout;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.TransferArrays;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.runs.TakeRun;
import io.windlass.features.wallet.saga.ReserveRefused;
import io.windlass.kernel.feature.contract.FollowedLog;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.packed.IncomingRun;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Batches between four partitions, whose steps travel in runs of any length. {@link LiveRun} compares each event of the
 * stages with that of the single command, and the rows have to be those of a follower and of one event at a time.
 */
class StagedSagasProperties {
    private static final int PARTITIONS = 4;
    private static final int IDS = 900;
    private static final int STEPS = 40;

    private final PartitionedWallet wallet = new PartitionedWallet().funded();
    private final List<String> accounts = new ArrayList<>();
    private final List<Long> handles = new ArrayList<>();
    private int decidedTogether;
    private int refusedTogether;

    @Seeds(20)
    void theStagesLogAndApplyWhatSingleStepsWould(long seed) {
        Random random = new Random(seed);
        open();
        for (int step = 0; step < STEPS; step++) {
            int here = 1 + random.nextInt(PARTITIONS);
            int dice = random.nextInt(10);
            if (dice < 4) {
                sendBatch(here, random);
            } else if (dice < 8) {
                carry(1 + random.nextInt(PARTITIONS), here);
            } else if (dice < 9) {
                String payer = accounts.get(random.nextInt(accounts.size()));
                String id = new UUID(1, random.nextInt(IDS)).toString();
                wallet.transfer(
                        id,
                        payer,
                        payer.equals(in(here)) ? in(here) + ":ghost" : in(here),
                        "0.05",
                        "description",
                        "rent");
            } else if (random.nextBoolean()) {
                wallet.act(in(here), "freeze", "direction", random.nextBoolean() ? "credit" : "debit");
            } else {
                wallet.act(in(here), "unfreeze");
            }
        }
        for (int hop = 0; hop < 4 * PARTITIONS * PARTITIONS; hop++) {
            carry(1 + hop % PARTITIONS, 1 + hop / PARTITIONS % PARTITIONS);
        }
        wallet.checkRest();
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            LiveRun<Wallets> run = wallet.at(partition);
            assertEquals(
                    run.tables().digest(), FollowedLog.of(run, run.log().size()).digest());
        }
        assertTrue(decidedTogether > 300, () -> decidedTogether + " were decided together");
        assertTrue(refusedTogether > 0, "no refusal has stayed in the stages");
    }

    private void open() {
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            wallet.submit(partition, new ArchivalCommand.BeginVolumes());
            wallet.submit(partition, new ArchivalCommand.BeginCheckpoints());
            String second = in(partition) + ":" + "long".repeat(partition * partition);
            wallet.open(second, "customer", "affinity", true);
            wallet.transfer("fund-second-" + partition, "bank", second, "1000.00");
            for (String account : List.of(in(partition), second)) {
                accounts.add(account);
                handles.add(wallet.at(partition).decided().handleOf(Wallets.name(0, account)));
            }
        }
    }

    private void sendBatch(int here, Random random) {
        int size = 1 + random.nextInt(random.nextBoolean() ? TransferArrays.CAPACITY : 20);
        int currency = wallet.at(here).decided().currencyOf(handles.get(2 * here - 1));
        Sink bytes = new Sink(size * TransferLayout.BYTES);
        for (int i = 0; i < size; i++) {
            bytes.u64(1).u64(random.nextInt(IDS));
            bytes.u64(handles.get(2 * here - 1 - random.nextInt(2))).u64(handles.get(random.nextInt(handles.size())));
            bytes.u64(random.nextInt(20) == 0 ? 10_000_000 : 1 + random.nextInt(40))
                    .u16(currency);
            bytes.u8(TransferLayout.TRANSFER)
                    .u8(random.nextInt(30) == 0 ? TransferLayout.TCC : 0)
                    .u32(0)
                    .u64(0)
                    .u64(0);
        }
        Packed<Wallets> packed = PackedTransfers.open(new Packed.Caller(0, true), bytes.toBytes())
                .orElseThrow();
        for (int i = 0; i < size; i++) {
            if (packed.partition(i, PARTITIONS) == PackedCommands.SEVERAL) {
                packed.across(i, PARTITIONS, 1);
                int[] one = {i};
                packed.read(
                        one,
                        packed.reading(one)
                                .read(wallet.at(1 + packed.reads(i, PARTITIONS)).decided()));
            }
        }
        decide(wallet.at(here), packed, IntStream.range(0, size).toArray());
    }

    /** Sends all missing steps as one run. */
    private void carry(int from, int to) {
        List<Run> steps = wallet.at(from).stepsFor(wallet.at(to)).stream()
                .map(command -> ((TakeRun) command).run())
                .limit(RunCommand.GROUP)
                .toList();
        if (!steps.isEmpty()) {
            IncomingRun<Wallets> run = new IncomingRun<>(new TakeRun(Run.join(steps)));
            decide(wallet.at(to), run, IntStream.range(0, steps.size()).toArray());
        }
    }

    private void decide(LiveRun<Wallets> run, PackedCommands<Wallets> packed, int[] group) {
        int before = run.log().size();
        int together = run.submit(packed, group);
        run.commitAll();
        List<LiveRun.Entry> logged = run.log().subList(before, run.log().size());
        long accepted = logged.stream()
                .filter(entry -> !(run.event(entry) instanceof ReserveRefused))
                .count();
        decidedTogether += together;
        refusedTogether += (int) Math.max(0, together - accepted);
    }
}
