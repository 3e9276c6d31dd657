package io.windlass.features.wallet.packed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.layout.TransferLayout;
import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A packed transfer comes to the same event, byte by byte, and the same code as a record does. */
class PackedTransfersProperties {
    private static final List<String> NAMES = List.of("bank", "alice", "bob", "eva", "frozen", "closed");
    private static final int STEPS = 150;
    private static final long HANDLE_OF_NOBODY = 4_711L << 12;

    private final WalletFixture wallet = new WalletFixture();
    private final Set<Integer> codes = new TreeSet<>();
    private final List<Order> orders = new ArrayList<>();
    private int replays;
    private long[] handles;

    @Seeds(60)
    void packedTransfersAreTheSameAsRecords(long seed) {
        run(new Random(seed));
    }

    @Test
    void randomTransfersReachEveryCodeThatCanBeReached() {
        for (long seed = 1; seed <= 20; seed++) {
            PackedTransfersProperties one = new PackedTransfersProperties();
            one.run(new Random(seed));
            codes.addAll(one.codes);
            replays += one.replays;
        }
        List<WalletRejection> reached = List.of(
                WalletRejection.SOURCE_CLOSED,
                WalletRejection.SOURCE_FROZEN,
                WalletRejection.DESTINATION_CLOSED,
                WalletRejection.DESTINATION_FROZEN,
                WalletRejection.CURRENCY_MISMATCH,
                WalletRejection.INSUFFICIENT_FUNDS,
                WalletRejection.BALANCE_OVERFLOW,
                WalletRejection.IDEMPOTENCY_MISMATCH);
        Set<Integer> expected = new TreeSet<>(MalformedCodes.all().values());
        // Only accounts with an owner get these.
        expected.removeAll(Set.of(1_106, 1_112));
        reached.forEach(rejection -> expected.add(rejection.number()));
        expected.add(0);
        assertEquals(expected, codes);
        assertTrue(replays > 0);
    }

    private void run(Random random) {
        wallet.withCustomers("50.00", "alice", "bob", "frozen");
        wallet.open("eva", "customer", "EUR");
        wallet.openCustomer("closed");
        wallet.act("frozen", "freeze", "direction", "both", "reason", "lost card");
        wallet.act("closed", "close");
        handles = NAMES.stream()
                .mapToLong(name ->
                        wallet.state().find(0, name).orElseThrow().profile().handle())
                .toArray();
        for (int i = 0; i < STEPS; i++) {
            step(random);
        }
    }

    /**
     * A requested transfer between account indexes; the index after the last stands for an unknown
     * handle.
     */
    private record Order(Id128 id, int from, int to, long amount, int currency) {}

    private Order draw(Random random) {
        boolean isFuture = random.nextInt(20) == 0;
        return new Order(
                isFuture ? new Id128(0x7FFF_FFFF_FFFF_7000L, 1L << 63) : new Id128(1, random.nextInt(STEPS)),
                random.nextInt(NAMES.size() + 1),
                random.nextInt(NAMES.size() + 1),
                switch (random.nextInt(8)) {
                    case 0 -> random.nextBoolean() ? random.nextLong() : Long.MAX_VALUE - 1;
                    case 1 -> -random.nextInt(2);
                    default -> 1 + random.nextInt(2_000);
                },
                currency(random));
    }

    private void step(Random random) {
        if (orders.isEmpty() || random.nextInt(6) > 0) {
            orders.add(draw(random));
        }
        Order order = orders.get(orders.size() - 1);
        boolean isPlain = random.nextInt(20) > 0;
        byte[] bytes = bytes(order, handle(order.from), handle(order.to));
        if (!isPlain) {
            bytes[42 + random.nextInt(22)] ^= 2;
        }
        boolean reads = random.nextBoolean();
        Packed<Wallets> packed = open(reads, bytes);
        Read<Command<Wallets>> read = packed.command(wallet.state(), 0);
        Optional<String> trouble = trouble(isPlain, order);
        if (trouble.isPresent()) {
            Malformed why = ((Read.Bad<Command<Wallets>>) read).why();
            assertEquals(trouble.get(), why.code());
            assertEquals(0, wallet.live().submit(packed, 0));
            codes.add(code(packed));
            return;
        }
        Transfer record = Transfer.of(
                CommandId.of(order.id), 0, NAMES.get(order.from), NAMES.get(order.to), order.amount, order.currency);
        assertEquals(record, ((Read.Good<Command<Wallets>>) read).value());
        compare(record, packed, open(reads, bytes));
    }

    /** The record comes second, and so gets the answer from the log. */
    private void compare(Transfer record, Packed<Wallets> packed, Packed<Wallets> asRecord) {
        int before = wallet.logged();
        int together = wallet.live().submit(packed, 0);
        boolean isNew = wallet.logged() > before;
        Answer answer = wallet.live().submit(record);
        boolean isMismatch = code(packed) == WalletRejection.IDEMPOTENCY_MISMATCH.number();
        asRecord.answered(0, answer, !isNew && !isMismatch && !(answer instanceof Malformed));
        assertArrayEquals(asRecord.results(), packed.results(), record::toString);
        codes.add(code(packed));
        if (code(packed) == 0) {
            assertEquals(isNew ? 1 : 0, together, record::toString);
            replays += isNew ? 0 : 1;
        }
        wallet.live().commitAll();
    }

    private static Packed<Wallets> open(boolean reads, byte[] bytes) {
        return PackedTransfers.open(new Packed.Caller(0, reads), bytes).orElseThrow();
    }

    private static Optional<String> trouble(boolean isPlain, Order order) {
        if (!isPlain) {
            return Optional.of(PackedTransfers.UNSUPPORTED);
        }
        if (order.amount <= 0) {
            return Optional.of(Amounts.NOT_POSITIVE);
        }
        return order.from == NAMES.size() || order.to == NAMES.size()
                ? Optional.of(PackedTransfers.UNKNOWN_HANDLE)
                : Optional.empty();
    }

    private long handle(int account) {
        return account == NAMES.size() ? HANDLE_OF_NOBODY : handles[account];
    }

    private int currency(Random random) {
        return switch (random.nextInt(20)) {
            case 0 -> 65_535;
            case 1 -> wallet.state().find(0, "eva").orElseThrow().profile().currency();
            default -> wallet.state().find(0, "bank").orElseThrow().profile().currency();
        };
    }

    private static byte[] bytes(Order order, long debit, long credit) {
        return ByteBuffer.allocate(TransferLayout.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(order.id.high())
                .putLong(order.id.low())
                .putLong(debit)
                .putLong(credit)
                .putLong(order.amount)
                .putShort((short) order.currency)
                .put((byte) 1)
                .array();
    }

    private static int code(Packed<Wallets> packed) {
        return ByteBuffer.wrap(packed.results()).order(ByteOrder.LITTLE_ENDIAN).getShort(4) & 0xFFFF;
    }
}
