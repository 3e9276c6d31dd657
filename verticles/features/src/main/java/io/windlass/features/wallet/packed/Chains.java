package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.packed.PackedCommands;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the transfers of a batch that need money which earlier ones bring from another partition. */
final class Chains {
    private final WrittenTransfers batch;
    private final int partitions;

    /** The payers that earlier transfers credit, each with the first such transfer that it pays. */
    private final Map<Id128, Integer> credited = new HashMap<>();

    Chains(WrittenTransfers batch, int partitions) {
        this.batch = batch;
        this.partitions = partitions;
        Set<Id128> payees = new HashSet<>();
        for (int i = 0; i < batch.count(); i++) {
            if (!payees.isEmpty() && payees.contains(payer(i))) {
                credited.putIfAbsent(payer(i), i);
                payees.add(payee(i));
            } else if (crosses(i)) {
                payees.add(payee(i));
            }
        }
    }

    boolean isEmpty() {
        return credited.isEmpty();
    }

    /** The round of each transfer. Payers that can afford all their transfers wait for nothing. */
    Step<Wallets, int[]> rounds() {
        Map<Integer, List<Id128>> names = credited.values().stream()
                .sorted()
                .collect(Collectors.groupingBy(
                        i -> batch.home(i, partitions), Collectors.mapping(this::payer, Collectors.toList())));
        return StripedAccount.spendable(names)
                .recover(why -> Plan.done(Map.of()))
                .map(this::rounds);
    }

    private int[] rounds(Map<Id128, Long> spendable) {
        Map<Id128, Long> left = new HashMap<>(spendable);

        Map<Id128, Integer> arrived = new HashMap<>();
        int[] rounds = new int[batch.count()];
        for (int i = 0; i < rounds.length; i++) {
            Id128 payer = payer(i);
            if (credited.containsKey(payer)) {
                long rest = Math.max(0, left.getOrDefault(payer, 0L)) - batch.word(i, WrittenTransfers.AMOUNT);
                left.put(payer, rest);
                rounds[i] = rest < 0 ? arrived.getOrDefault(payer, 0) : 0;
            }
            if (credited.containsKey(payee(i))) {
                arrived.merge(payee(i), rounds[i] + (crosses(i) ? 1 : 0), Math::max);
            }
        }
        return rounds;
    }

    private boolean crosses(int index) {
        return batch.partition(index, partitions) == PackedCommands.SEVERAL;
    }

    private Id128 payer(int index) {
        return batch.pair(index, WrittenTransfers.FROM);
    }

    private Id128 payee(int index) {
        return batch.pair(index, WrittenTransfers.TO);
    }
}
