package io.windlass.server.simulation.wallet;

import io.windlass.features.wallet.ledger.AccountRow;
import io.windlass.features.wallet.ledger.Transit;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.CutPart;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Violation;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the rows of all partitions when no transfer is open: the amount that one partition sent
 * equals the amount that the other received (I16), and ended transfers leave no rows.
 */
public final class Settlement {
    private static final Set<String> OPEN = Set.of(
            "open-transfers",
            "open-run-pages",
            "open-groups",
            "decided-transfers",
            "tried-holds",
            "branches",
            "open-hold-groups",
            "group-parts",
            "claimed-holds");

    /** The open sums by the two partitions, the lower number first, and the currency. */
    private final Map<Debt, BigInteger> sums = new HashMap<>();

    private long open;

    private Settlement() {}

    /** Two partitions and a currency; the same partition twice for its own books. */
    private record Debt(int lower, int higher, int currency) {}

    /** Fails unless the books of a node that is at rest are right. */
    public static void check(NodeUnderTest node, List<Ledger> ledgers) {
        Settlement settlement = new Settlement();
        for (Ledger ledger : ledgers) {
            Life life = node.up().orElseThrow().life(Lineage.index(ledger.partition()));
            Cut cut = life.partition().cut();
            cut.forEach(Transit.ROWS, row -> {
                if (row.checksumOf() == 0) {
                    settlement.add(ledger.partition(), row);
                }
            });
            settlement.compare(cut, ledger);
            cut.parts().forEach(settlement::count);
            cut.release();
        }
        Violation.unless(
                settlement.sums.values().stream().allMatch(sum -> sum.signum() == 0),
                () -> "I16: partitions owe each other money at rest: " + settlement.sums);
        long holds = ledgers.stream()
                .mapToLong(one -> one.balances().pledges().across())
                .sum();
        Violation.unless(
                settlement.open == holds,
                () -> "rows of what has ended stay: " + settlement.open + " instead of " + holds);
    }

    private void count(CutPart part) {
        open += OPEN.contains(part.table()) ? part.count() : 0;
    }

    /** Both children keep the clearing accounts of their parent, so those with ancestors and siblings have no equal. */
    private void add(int partition, Transit row) {
        int other = row.partition();
        int generation = Lineage.generation(partition);
        sums.merge(new Debt(partition, partition, row.currency()), row.balance(), BigInteger::add);
        if (Lineage.generation(other) == generation
                && (generation == 0 || Lineage.parent(other) != Lineage.parent(partition))) {
            sums.merge(
                    new Debt(Math.min(partition, other), Math.max(partition, other), row.currency()),
                    row.balance(),
                    BigInteger::add);
        }
    }

    /** A partition has the accounts and holds of the model, and no others. */
    private void compare(Cut cut, Ledger ledger) {
        int partition = ledger.partition();
        Map<Long, BigInteger> posted = new HashMap<>();
        cut.forEach(AccountRow.ROWS, row -> {
            posted.put(row.handle(), BigInteger.valueOf(row.standing().posted()));
            sums.merge(new Debt(partition, partition, row.currency()), posted.get(row.handle()), BigInteger::add);
        });
        Violation.unless(
                posted.equals(ledger.balances().accounts().stream()
                        .collect(Collectors.toMap(Account::handle, Account::posted))),
                () -> "I5: partition " + partition + " has other accounts: " + posted);
        long holds = cut.parts().stream()
                .filter(part -> part.table().equals("holds"))
                .mapToLong(CutPart::count)
                .sum();
        Violation.unless(
                holds == ledger.balances().pledges().count(), "I2: partition " + partition + " has other holds");
    }
}
