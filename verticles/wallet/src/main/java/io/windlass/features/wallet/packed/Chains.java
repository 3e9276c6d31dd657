package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.SpendableFunds;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.packed.PackedCommands;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds the transfers of a batch that need money which earlier ones bring from another partition. */
final class Chains {
    private final Batch batch;
    private final int tenant;
    private final int partitions;

    /** The payers that earlier transfers credit, each with the first such transfer that it pays. */
    private final Map<Id128, Integer> credited = new HashMap<>();

    /** Transfers whose accounts are name hashes, or handles with 0 as their upper half. */
    interface Batch {
        int count();

        int partition(int index, int partitions);

        /** The index of the payer's partition. */
        int home(int index, int partitions);

        Id128 payer(int index);

        Id128 payee(int index);

        long amount(int index);
    }

    Chains(Batch batch, int tenant, int partitions) {
        this.tenant = tenant;
        this.batch = batch;
        this.partitions = partitions;
        Set<Id128> payees = new HashSet<>();
        for (int i = 0; i < batch.count(); i++) {
            if (!payees.isEmpty() && payees.contains(batch.payer(i))) {
                credited.putIfAbsent(batch.payer(i), i);
                payees.add(batch.payee(i));
            } else if (crosses(i)) {
                payees.add(batch.payee(i));
            }
        }
    }

    /** The steps of {@code claims}, then those that find the round of each transfer. */
    Optional<Plan<Wallets>> after(Optional<Plan<Wallets>> claims, Consumer<int[]> found) {
        if (credited.isEmpty()) {
            return claims;
        }
        Plan<Wallets> before = claims.orElse(any -> Plan.done(Plan.OK));
        return Optional.of(
                any -> before.begin(partitions).then(() -> readFunds()).map(funds -> {
                    found.accept(rounds(funds));
                    return Plan.OK;
                }));
    }

    private Step<Wallets, List<SpendableFunds>> readFunds() {
        return SpendableFunds.read(
                tenant,
                credited.values().stream()
                        .sorted()
                        .collect(Collectors.groupingBy(
                                i -> batch.home(i, partitions),
                                Collectors.mapping(batch::payer, Collectors.toList()))));
    }

    /** Payers that can afford all their transfers wait for nothing. */
    private int[] rounds(List<SpendableFunds> funds) {
        Map<Id128, Long> left = new HashMap<>();
        funds.forEach(one -> left.put(one.account(), one.available()));

        Map<Id128, Integer> arrived = new HashMap<>();
        int[] rounds = new int[batch.count()];
        for (int i = 0; i < rounds.length; i++) {
            Id128 payer = batch.payer(i);
            if (credited.containsKey(payer)) {
                long rest = Math.max(0, left.getOrDefault(payer, 0L)) - batch.amount(i);
                left.put(payer, rest);
                rounds[i] = rest < 0 ? arrived.getOrDefault(payer, 0) : 0;
            }
            if (credited.containsKey(batch.payee(i))) {
                arrived.merge(batch.payee(i), rounds[i] + (crosses(i) ? 1 : 0), Math::max);
            }
        }
        return rounds;
    }

    private boolean crosses(int index) {
        return batch.partition(index, partitions) == PackedCommands.SEVERAL;
    }
}
