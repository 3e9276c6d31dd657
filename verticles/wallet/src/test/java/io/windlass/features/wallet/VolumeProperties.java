package io.windlass.features.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionParityProperties.Call;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.kernel.feature.contract.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The sums that the ledger keeps, against those of the log. */
class VolumeProperties {
    private static final String VOLUME = "GET /v1/audit/transfer-volume";

    /** The clock of a run begins at this time. */
    private static final String START = "2027-01-15T08:00:00Z";

    /** No quarter of an hour begins here, so the log answers. */
    private static final String BEFORE_START = "2027-01-15T07:59:59.999999999Z";

    @Seeds(12)
    void theKeptSumsAreThoseOfTheLogAcrossSplits(long seed) {
        Random random = new Random(seed);
        int partitions = 1 + Math.floorMod(seed, 2);
        PartitionedWallet wallet =
                new PartitionedWallet(partitions).crossInRuns(seed % 3 > 0).funded();
        wallet.open("fees", "system");
        wallet.submit(1, new ArchivalCommand.BeginVolumes());
        List<Call> calls = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            if (round > 0) {
                wallet.split();
                wallet.submit(partitions << round, new ArchivalCommand.BeginVolumes());
            }
            for (int step = 0; step < 50; step++) {
                calls.add(PartitionParityProperties.next(random, calls));
                PartitionParityProperties.outcome(wallet, calls.get(calls.size() - 1));
            }
            wallet.pass(Duration.ofMinutes(40));
            wallet.checkRest();
            assertEquals(sums(wallet, BEFORE_START), sums(wallet, START));
        }
    }

    @Test
    void moreTransfersTakeNoMoreReadsAndTheirSumMayExceedAnyBalance() {
        PartitionedWallet wallet = counting();
        long readsOfNone = reads(wallet);
        for (int i = 0; i < 3; i++) {
            wallet.transfer("there-" + i, "bank", "ann", "90000000000000000.00");
            wallet.transfer("back-" + i, "ann", "bank", "90000000000000000.00");
        }
        assertEquals(readsOfNone, reads(wallet));
        PartitionedWallet.has(sums(wallet, START), "'count':6,'amount':'540000000000000000.00'");
    }

    @Test
    void aQuarterReplacesTheOneOfTwoDaysAgoWhichTheLogStillHas() {
        PartitionedWallet wallet = counting();
        wallet.transfer("old", "bank", "ann", "1.00");
        wallet.pass(Duration.ofDays(2));
        wallet.transfer("new", "bank", "ann", "2.00");
        PartitionedWallet.has(sums(wallet, "2027-01-16T18:15:00Z"), "[{'currency':'USD','count':1,'amount':'2.00'}]");
        assertEquals(sums(wallet, BEFORE_START), sums(wallet, START));
    }

    private static PartitionedWallet counting() {
        PartitionedWallet wallet = new PartitionedWallet(1);
        wallet.submit(1, new ArchivalCommand.BeginVolumes());
        wallet.open("bank", "external");
        wallet.open("ann", "customer");
        return wallet;
    }

    private static long reads(PartitionedWallet wallet) {
        long before = wallet.at(1).reads();
        sums(wallet, START);
        return wallet.at(1).reads() - before;
    }

    private static String sums(PartitionedWallet wallet, String from) {
        return wallet.call(VOLUME, Map.of("from", from)).replaceAll("\"start\":\"[^\"]+\",", "");
    }
}
