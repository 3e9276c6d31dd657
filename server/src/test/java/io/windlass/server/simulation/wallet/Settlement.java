package io.windlass.server.simulation.wallet;

import io.windlass.kernel.table.Cut;
import io.windlass.kernel.table.CutPart;
import io.windlass.kernel.table.RowType;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Violation;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the rows of all partitions when no transfer is open: the amount that one partition sent
 * equals the amount that the other received (I16), and ended transfers leave no rows.
 */
public final class Settlement {
    private static final RowType<Debt> ROWS = new Layout();
    private static final Set<String> OPEN = Set.of(
            "open-transfers",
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

    /** A debt of one partition to another, in a currency of a tenant, as a sum of 128 bits. */
    private record Debt(int debtor, long subject, long high, long low) {
        Debt between(int partition) {
            return new Debt(Math.min(partition, debtor), subject, Math.max(partition, debtor), 0);
        }

        BigInteger balance() {
            BigInteger upper = BigInteger.valueOf(high).shiftLeft(Long.SIZE);
            return upper.add(new BigInteger(Long.toUnsignedString(low)));
        }
    }

    /** Fails unless the books of a node that is at rest are right. */
    public static void check(NodeUnderTest node, List<Ledger> ledgers) {
        Settlement settlement = new Settlement();
        for (Ledger ledger : ledgers) {
            Life life = node.up().orElseThrow().life(ledger.partition() - 1);
            Cut cut = life.partition().cut();
            cut.forEach(ROWS, row -> settlement.add(ledger.partition(), row));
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

    private void add(int partition, Debt debt) {
        sums.merge(debt.between(partition), debt.balance(), BigInteger::add);
    }

    private static final class Layout implements RowType<Debt> {
        @Override
        public String name() {
            return "transit-accounts";
        }

        @Override
        public int keyWords() {
            return 2;
        }

        @Override
        public int words() {
            return 4;
        }

        @Override
        public void write(Debt row, long[] words, int at) {
            throw new UnsupportedOperationException("only the wallet writes them");
        }

        @Override
        public Debt read(long[] words, int at) {
            return new Debt((int) words[at], words[at + 1], words[at + 2], words[at + 3]);
        }
    }
}
