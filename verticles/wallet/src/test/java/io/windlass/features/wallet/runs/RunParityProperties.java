package io.windlass.features.wallet.runs;

import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.feature.contract.FollowedLog;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The same random program with transfers that cross as in format 2, and in runs. Clients must not
 * be able to tell the two apart, at any step, except by positions and times.
 */
class RunParityProperties {
    private static final int STEPS = 100;
    private static final Pattern PLACE =
            Pattern.compile("\"(position|last_position|previous_position|" + "time|cut|at|opened_at)\":\"[^\"]*\"");

    private final PartitionedWallet old =
            new PartitionedWallet().crossInRuns(false).funded();
    private final PartitionedWallet runs = new PartitionedWallet().funded();

    @Seeds(10)
    void clientsSeeTheSameOfBothWays(long seed) {
        Random random = new Random(seed);
        Random batched = new Random(seed);
        List<LiveRun<Wallets>> partitions = List.of(runs.at(1), runs.at(2), runs.at(3));
        for (PartitionedWallet wallet : List.of(old, runs)) {
            List.of(1, 2).forEach(partition -> wallet.submit(partition, new ArchivalCommand.BeginVolumes()));
        }
        partitions.forEach(run -> run.forms = event -> batched.nextInt(3) > 0 ? asInBatch(event) : event);
        for (int step = 0; step < STEPS; step++) {
            step(random);
            if (step % 20 == 19) {
                partitions.forEach(run -> assertEquals(
                        run.tables().digest(),
                        FollowedLog.of(run, run.log().size()).digest()));
            }
        }
        for (PartitionedWallet wallet : List.of(old, runs)) {
            wallet.checkRest();
        }
        assertTrue(hasSteps(runs));
        assertFalse(hasSteps(old));
        for (String types :
                List.of("transfer.*", "TransferReserved,GroupHeard", "CreditDecided,BranchTried,GroupEnded")) {
            same(wallet -> wallet.call("GET /v1/events", Map.of("limit", "1000", "types", types)));
        }
        same(wallet -> wallet.call("GET /v1/events", Map.of("limit", "1000")));
        same(wallet -> wallet.call("GET /v1/transfers", Map.of("limit", "1000")));
        same(wallet ->
                wallet.call("GET /v1/audit/journal", Map.of("limit", "1000")).replaceAll("\\(\\d+:\\d+\\)", ""));
        for (String account : List.of(in(1), in(2), in(3), in(4))) {
            same(wallet -> wallet.read(account, "/statement", "limit", "1000"));
            same(wallet -> wallet.read(account, "/explain"));
        }
    }

    private static Event<Wallets> asInBatch(Event<Wallets> event) {
        return event instanceof SourceStepped step
                        && step.kind() == SourceStepped.Kind.RESERVED
                        && step.voucher().transfer().note().original().isEmpty()
                ? new SagaQueued(step)
                : event;
    }

    private void step(Random random) {
        int dice = random.nextInt(100);
        int here = 1 + random.nextInt(3);
        int there = 1 + (here + random.nextInt(2)) % 3;
        int number = random.nextInt(16);
        String id = number % 2 == 0 ? "t-" + number : new UUID(1, number).toString();
        String amount = 1 + random.nextInt(4) + ".00";
        if (dice < 35) {
            String to = random.nextInt(10) == 0 ? in(there) + ":ghost" : in(there);
            String strategy = random.nextBoolean() ? "saga" : "tcc";
            Object[] more = random.nextInt(3) == 0
                    ? new Object[] {"strategy", strategy, "description", "rent"}
                    : new Object[] {"strategy", strategy};
            same(wallet -> wallet.transfer(id, in(here), to, amount, more));
        } else if (dice < 48) {
            Map<String, Object> fields = Map.of(
                    "transfer_id",
                    id,
                    "from_account",
                    in(here),
                    "transaction_id",
                    "r-" + random.nextInt(30),
                    "amount",
                    "1.00");
            same(wallet -> wallet.call("POST /v1/transfers/{transfer_id}/reverse", fields));
        } else if (dice < 52) {
            same(wallet -> wallet.act(in(here), "freeze", "direction", "credit"));
        } else if (dice < 60) {
            same(wallet -> wallet.act(in(here), "unfreeze"));
        } else {
            List.of(old, runs).forEach(wallet -> wallet.carry(here, there));
        }
        Map<String, Object> wanted = Map.of("transaction_id", id, "from_account", in(here));
        same(wallet -> wallet.call("GET /v1/transfers/{transaction_id}", wanted));
        same(wallet -> wallet.call("GET /v1/transfers/{transaction_id}/phases", wanted));
        same(wallet -> wallet.read(in(there), ""));
        same(wallet -> wallet.call("GET /v1/audit/in-transit", Map.of()));
        same(wallet -> wallet.call("GET /v1/audit/trial-balance", Map.of()));
    }

    private void same(Function<PartitionedWallet, String> call) {
        assertEquals(
                PLACE.matcher(call.apply(old)).replaceAll("$1"),
                PLACE.matcher(call.apply(runs)).replaceAll("$1"));
    }

    private static boolean hasSteps(PartitionedWallet wallet) {
        LiveRun<Wallets> first = wallet.at(1);
        return first.log().stream().anyMatch(entry -> RunTransfers.isStep(entry.type()));
    }
}
