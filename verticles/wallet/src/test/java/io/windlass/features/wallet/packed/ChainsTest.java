package io.windlass.features.wallet.packed;

import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.contract.Plans;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rounds of drawn batches, run in four partitions whose messages come at any time, against one partition. */
class ChainsTest {
    private static final int PARTITIONS = 4;
    private static final String BANK = "bank";
    private static final String MISSING = in(3) + ":missing";
    private static final List<String> PAYERS = List.of(BANK, in(1), in(2), in(3), in(1) + ":a", in(2) + ":a");

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    private record Order(int id, String from, String to, long cents) {
        int decider() {
            return PartitionedWallet.home(from.equals(BANK) ? to : from) - 1;
        }

        boolean crosses() {
            return !to.equals(BANK) && decider() != PartitionedWallet.home(to) - 1;
        }
    }

    private record OrderList(List<Order> all, Set<Integer> refused) implements Chains.Batch {
        @Override
        public Id128 transactionId(int index) {
            return CommandId.of("o" + all.get(index).id).value();
        }

        @Override
        public Optional<Unavailable.Reason> unavailable(int index) {
            return Optional.of(Unavailable.Reason.OVERLOADED).filter(any -> refused.contains(index));
        }

        @Override
        public void refuse(Answer answer, int index) {
            refused.add(index);
        }

        @Override
        public int count() {
            return all.size();
        }

        @Override
        public int partition(int index, int partitions) {
            if (refused.contains(index)) {
                return PackedCommands.NOBODY;
            }
            return all.get(index).crosses() ? PackedCommands.SEVERAL : home(index, partitions);
        }

        @Override
        public int home(int index, int partitions) {
            return all.get(index).decider();
        }

        @Override
        public Id128 payer(int index) {
            return Wallets.name(0, all.get(index).from);
        }

        @Override
        public Id128 payee(int index) {
            return Wallets.name(0, all.get(index).to);
        }

        @Override
        public long amount(int index) {
            return all.get(index).cents;
        }
    }

    /** Balances that begin at 10.00, and the orders that were paid. */
    private static final class OrderModel {
        private final Map<String, Long> changes = new HashMap<>();
        private final Set<String> ids = new HashSet<>();
        private final Set<Order> paid = new HashSet<>();

        boolean affords(Order order) {
            return order.from.equals(BANK) || 1_000 + changes.getOrDefault(order.from, 0L) >= order.cents;
        }

        boolean debit(Order order) {
            boolean isDebited = ids.add(order.from + "/" + order.id) && affords(order);
            changes.merge(order.from, isDebited ? -order.cents : 0, Long::sum);
            return isDebited;
        }

        void credit(Order order) {
            changes.merge(order.to.equals(MISSING) ? order.from : order.to, order.cents, Long::sum);
            paid.add(order);
        }

        /** An order that lacks money waits while its payer has some in flight, and so do that payer's later ones. */
        void race(List<Order> round, Random random) {
            List<Order> open = new ArrayList<>(round);
            List<Order> flying = new ArrayList<>();
            while (!open.isEmpty() || !flying.isEmpty()) {
                if (!flying.isEmpty() && random.nextInt(4) == 0) {
                    credit(flying.remove(random.nextInt(flying.size())));
                }
                next(open, flying, random.nextInt(PARTITIONS)).ifPresent(order -> {
                    open.remove(order);
                    boolean isDebited = debit(order);
                    if (isDebited && order.crosses()) {
                        flying.add(order);
                    } else if (isDebited) {
                        credit(order);
                    }
                });
            }
        }

        private Optional<Order> next(List<Order> open, List<Order> flying, int partition) {
            Set<String> waiting = new HashSet<>();
            for (Order order : open) {
                if (!affords(order) && flying.stream().anyMatch(one -> one.from.equals(order.from))) {
                    waiting.add(order.from);
                }
                if (order.decider() == partition && !waiting.contains(order.from)) {
                    return Optional.of(order);
                }
            }
            return Optional.empty();
        }
    }

    @Test
    void fourPartitionsPayTheItemsThatOneWouldEvenIfNoFundsCanBeRead() {
        for (String payer : PAYERS.subList(4, 6)) {
            wallet.open(payer, "customer", "affinity", true);
            wallet.transfer("fund-" + payer, BANK, payer, "10.00");
        }
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            List<Order> orders = draw(random);
            OrderModel one = new OrderModel();
            for (Order order : orders) {
                if (one.debit(order)) {
                    one.credit(order);
                }
            }

            int[] rounds = rounds(orders, seed % 4 > 0);
            Map<String, Integer> last = new HashMap<>();
            for (int i = 0; i < rounds.length; i++) {
                assertEquals(rounds[i], last.merge(orders.get(i).from, rounds[i], Math::max), "the order of a payer");
            }
            OrderModel four = new OrderModel();
            Arrays.stream(rounds)
                    .distinct()
                    .sorted()
                    .forEach(round -> four.race(
                            IntStream.range(0, rounds.length)
                                    .filter(i -> rounds[i] == round)
                                    .mapToObj(orders::get)
                                    .toList(),
                            random));
            assertEquals(one.paid, four.paid, "seed " + seed);
        }
    }

    @Test
    void payersThatCanAffordAllTheirItemsNeedOneRound() {
        List<Order> ring = IntStream.range(0, 40)
                .mapToObj(i -> new Order(i, in(1 + i % PARTITIONS), in(1 + (i + 1) % PARTITIONS), 100))
                .toList();

        assertArrayEquals(new int[ring.size()], rounds(ring, true));
    }

    @Test
    void aRetrySpendsNoRoundsOnDecidedItems() {
        List<Order> rally = IntStream.range(0, 7)
                .mapToObj(i -> new Order(i, in(1 + i % 2), in(2 - i % 2), i == 0 ? 1_000 : 2_000))
                .toList();
        assertArrayEquals(new int[] {0, 1, 2, 3, 4, 5, 6}, rounds(rally, true));

        for (Order order : rally.subList(0, 5)) {
            wallet.carryAll();
            wallet.transfer("o" + order.id, order.from, order.to, Long.toString(order.cents / 100));
        }

        assertArrayEquals(new int[] {0, 0, 0, 0, 0, 1, 2}, rounds(rally, true), "the fifth is still pending");
    }

    @Test
    void nothingOvertakesACreditWhoseIdCouldNotBeClaimed() {
        OrderList batch = new OrderList(
                List.of(
                        new Order(0, in(1), BANK, 1),
                        new Order(1, BANK, in(1), 500),
                        new Order(2, in(1), BANK, 1_200),
                        new Order(3, in(1) + ":a", in(1), 1),
                        new Order(4, in(2), BANK, 1)),
                new HashSet<>());
        Plan<Wallets> claims = partitions -> {
            batch.refuse(Unavailable.IN_FLIGHT, 1);
            return Plan.done(Plan.OK);
        };
        Plan<Wallets> plan = new Chains(batch, 0, PARTITIONS)
                .after(Optional.of(claims), rounds -> {})
                .orElseThrow();

        assertEquals(Plan.OK, Plans.runAlone(plan, read -> Plan.OK, write -> Plan.OK));
        assertEquals(Set.of(1, 2, 3), batch.refused);
    }

    /** The bank repeats no id, since claims refuse such items before the rounds. */
    private static List<Order> draw(Random random) {
        List<Order> orders = new ArrayList<>();
        for (int i = random.nextInt(30); i >= 0; i--) {
            String from = PAYERS.get(random.nextInt(PAYERS.size()));
            String to = PAYERS.get(random.nextInt(PAYERS.size()));
            int id = from.equals(BANK) ? i : random.nextInt(10);
            orders.add(new Order(id, from, to.equals(from) ? MISSING : to, 1L + random.nextInt(1_200)));
        }
        return orders;
    }

    private int[] rounds(List<Order> orders, boolean canRead) {
        int[] rounds = new int[orders.size()];
        new Chains(new OrderList(orders, Set.of()), 0, PARTITIONS)
                .after(Optional.empty(), found -> Arrays.setAll(rounds, i -> found[i]))
                .ifPresent(plan -> assertEquals(
                        Plan.OK,
                        canRead
                                ? Plans.run(
                                        plan,
                                        IntStream.rangeClosed(1, PARTITIONS)
                                                .mapToObj(wallet::at)
                                                .toList())
                                : Plans.runAlone(plan, read -> Unavailable.IN_FLIGHT, write -> Unavailable.IN_FLIGHT)));
        return rounds;
    }
}
