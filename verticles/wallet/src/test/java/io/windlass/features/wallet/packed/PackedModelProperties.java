package io.windlass.features.wallet.packed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.layout.ResultLayout;
import io.windlass.base.layout.TransferLayout;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.features.wallet.NaiveWallet;
import io.windlass.features.wallet.NaiveWallet.Fate;
import io.windlass.features.wallet.NaiveWallet.Order;
import io.windlass.features.wallet.NaiveWallet.Purse;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.accounts.AccountCommand.FreezeAccount;
import io.windlass.features.wallet.accounts.AccountCommand.Target;
import io.windlass.features.wallet.accounts.AccountCommand.UnfreezeAccount;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferArrays;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.contract.FollowedLog;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.packed.ItemOutcomes;
import io.windlass.kernel.packed.ItemTexts;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.DecidedId;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the decided and the committed rows with a model of maps and big numbers, under a mix of
 * packed and single transfers in frames that commit or are dropped.
 */
class PackedModelProperties {
    private static final List<String> NAMES = List.of("bank", "alice", "bob", "carol", "eva");
    private static final int STEPS = 120;
    private static final int ANY_VERSION = 0;

    private final WalletFeature feature = new WalletFeature();
    private final WalletFixture wallet = new WalletFixture();
    private final LiveRun<Wallets> live = wallet.live();
    private final Wallets committedRows = feature.state(live.tables().committed());
    private final Map<String, Long> handles = new HashMap<>();
    private final List<Order> orders = new ArrayList<>();
    private final ArrayDeque<Cut> sealed = new ArrayDeque<>();
    private NaiveWallet decided = new NaiveWallet();
    private Cut committed = new Cut(decided, 0);

    /** The model after {@code events} logged events. */
    private record Cut(NaiveWallet model, int events) {}

    @Seeds(40)
    void rowsAreThoseOfTheModel(long seed) {
        Random random = new Random(seed);
        wallet.submit(new ArchivalCommand.BeginVolumes());
        NAMES.forEach(this::open);
        committed = new Cut(decided.copy(), wallet.logged());
        for (int i = 0; i < STEPS; i++) {
            int dice = random.nextInt(100);
            if (dice < 45) {
                sendPacked(random);
            } else if (dice < 60) {
                sendWritten(random);
            } else if (dice < 85) {
                submit(draw(random));
            } else {
                freeze(random);
            }
            move(random);
            compare(live.decided(), decided);
            compare(committedRows, committed.model);
        }
        assertEquals(digestOfReplay(), live.tables().digest());
    }

    private void open(String name) {
        wallet.open(name, name.equals("bank") ? "external" : "customer", name.equals("eva") ? "EUR" : "USD");
        AccountProfile profile = live.decided().find(0, name).orElseThrow().profile();
        handles.put(name, profile.handle());
        decided.open(name, profile.currency(), !name.equals("bank"), wallet.logged());
    }

    private Order draw(Random random) {
        boolean again = !orders.isEmpty() && random.nextInt(5) == 0;
        if (again) {
            Order order = orders.get(random.nextInt(orders.size()));
            long more = random.nextInt(3) == 0 ? 1 : 0;
            return new Order(order.id(), order.from(), order.to(), order.amount() + more, usd());
        }
        int from = random.nextInt(2) * random.nextInt(NAMES.size());
        int to = (from + 1 + random.nextInt(NAMES.size() - 1)) % NAMES.size();
        long balance = decided.purses().get(NAMES.get(from)).balance().longValueExact();
        long amount = switch (random.nextInt(9)) {
            case 0 -> Long.MAX_VALUE / 3;
            case 1, 2 -> Math.max(1, balance + random.nextInt(2));
            default -> 1 + random.nextInt(900);
        };
        Order order = new Order(orders.size(), NAMES.get(from), NAMES.get(to), amount, usd());
        orders.add(order);
        return order;
    }

    private int usd() {
        return decided.purses().get("bank").currency();
    }

    /** Five accounts and a fifth of repeats make most transfers of a group depend on earlier ones. */
    private void sendPacked(Random random) {
        int size = 1 + random.nextInt(random.nextInt(20) == 0 ? TransferArrays.CAPACITY : 6);
        List<Order> batch = Stream.generate(() -> draw(random)).limit(size).toList();
        byte[] commands = new byte[size * TransferLayout.BYTES];
        for (int i = 0; i < size; i++) {
            write(batch.get(i), commands, i * TransferLayout.BYTES);
        }
        Packed<Wallets> packed =
                PackedTransfers.open(new Packed.Caller(0, true), commands).orElseThrow();
        int logged = wallet.logged();
        int together = live.submit(packed, IntStream.range(0, size).toArray());
        for (int i = 0; i < size; i++) {
            Order order = batch.get(i);
            boolean isKnown = decided.fates().containsKey(order.key());
            if (!isKnown) {
                decided.transfer(order, ++logged);
                together -= order.from().equals("eva") ? 0 : 1;
            }
            compare(order, isKnown, packed.results(), i * ResultLayout.BYTES);
        }
        assertEquals(logged, wallet.logged());
        assertEquals(0, together, "each new transfer in its payer's currency stays in the stages");
    }

    /** A JSON batch with text ids and descriptions, some of which come twice. */
    private void sendWritten(Random random) {
        int size = 1 + random.nextInt(20);
        TransferWords words = new TransferWords(0, new ItemTexts(1, 1), size);
        ItemOutcomes outcomes = new ItemOutcomes(size);
        List<Order> batch = new ArrayList<>();
        while (batch.size() < size) {
            Order like = draw(random);
            Order order = new Order(-1 - like.id(), like.from(), like.to(), like.amount(), like.currency());
            Transfer plain =
                    Transfer.of(CommandId.of("t" + order.id()), 0, order.from(), order.to(), order.amount(), usd());
            Command<Wallets> command =
                    order.id() % 2 == 0 ? plain : new NotedTransfer(plain.with(Note.of("Miete März", Metadata.NONE)));
            words.add(new Verb.Intent<>(Route.of(0, order.from()), command));
            outcomes.add();
            batch.add(order);
        }
        int logged = wallet.logged();
        live.submit(
                new WrittenTransfers(words, (Catalog) live.shared(), outcomes),
                IntStream.range(0, size).toArray());
        for (int i = 0; i < size; i++) {
            Order order = batch.get(i);
            if (!decided.fates().containsKey(order.key())) {
                decided.transfer(order, ++logged);
                assertEquals(
                        decided.fates().get(order.key()).refusal(),
                        outcomes.answer(i).map(answer -> ((Rejected) answer).rejection()));
            }
        }
        assertEquals(logged, wallet.logged());
    }

    private void write(Order order, byte[] commands, int at) {
        LittleEndian.u64(commands, at + 8, order.id());
        LittleEndian.u64(commands, at + 16, handles.get(order.from()));
        LittleEndian.u64(commands, at + 24, handles.get(order.to()));
        LittleEndian.u64(commands, at + 32, order.amount());
        LittleEndian.u16(commands, at + 40, order.currency());
        commands[at + 42] = 1;
    }

    private void compare(Order order, boolean isKnown, byte[] results, int at) {
        Fate fate = decided.fates().get(order.key());
        int code = LittleEndian.u16(results, at + 4);
        if (!fate.order().equals(order)) {
            assertEquals(WalletRejection.IDEMPOTENCY_MISMATCH.number(), code);
            return;
        }
        assertEquals(fate.refusal().map(WalletRejection::number).orElse(0), code);
        assertEquals(isKnown, (LittleEndian.u16(results, at + 6) & 1) == 1, "replayed");
        assertEquals(fate.sequence(), LittleEndian.u64(results, at + 8));
        if (!isKnown && code == 0) {
            assertEquals(
                    decided.purses().get(order.from()).balance().longValueExact(), LittleEndian.u64(results, at + 24));
            assertEquals(
                    decided.purses().get(order.to()).balance().longValueExact(), LittleEndian.u64(results, at + 32));
        }
    }

    private void submit(Order order) {
        live.submit(
                Transfer.of(CommandId.of(id(order)), 0, order.from(), order.to(), order.amount(), order.currency()));
        decide(order);
    }

    private void decide(Order order) {
        if (!decided.fates().containsKey(order.key())) {
            decided.transfer(order, wallet.logged());
        }
    }

    private static Id128 id(Order order) {
        return new Id128(0, order.id());
    }

    private void freeze(Random random) {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        Target target = new Target(0, ANY_VERSION, name);
        Purse before = decided.purses().get(name);
        boolean isCredit = random.nextBoolean();
        boolean paysOut = true;
        boolean takesIn = true;
        if (random.nextInt(4) == 0) {
            Direction direction = isCredit ? Direction.CREDIT : Direction.DEBIT;
            live.submit(new FreezeAccount(target, direction, ""));
            paysOut = before.paysOut() && isCredit;
            takesIn = before.takesIn() && !isCredit;
        } else {
            live.submit(new UnfreezeAccount(target, ""));
        }
        if (paysOut != before.paysOut() || takesIn != before.takesIn()) {
            decided.freeze(name, paysOut, takesIn, wallet.logged());
        }
    }

    private void move(Random random) {
        int dice = random.nextInt(100);
        if (dice < 40) {
            live.seal();
            sealed.add(new Cut(decided.copy(), wallet.logged()));
        } else if (dice < 75 && !sealed.isEmpty()) {
            live.commit();
            committed = sealed.remove();
        } else if (dice >= 92) {
            live.drop();
            sealed.clear();
            decided = committed.model.copy();
            assertEquals(committed.events, wallet.logged());
            assertEquals(digestOfReplay(), live.tables().digest());
        }
    }

    private void compare(Wallets rows, NaiveWallet model) {
        for (String name : NAMES) {
            WalletAccount account = rows.find(0, name).orElseThrow();
            Purse purse = model.purses().get(name);
            assertEquals(purse.balance(), BigInteger.valueOf(account.standing().posted()), name);
            assertEquals(purse.version(), account.standing().version(), name);
            assertEquals(purse.last(), account.lastSequence(), name);
        }
        BigInteger sum = model.purses().values().stream().map(Purse::balance).reduce(BigInteger.ZERO, BigInteger::add);
        assertEquals(BigInteger.ZERO, sum);
        for (Order order : orders) {
            Optional<Long> expected =
                    Optional.ofNullable(model.fates().get(order.key())).map(Fate::sequence);
            assertEquals(
                    expected,
                    rows.decided(Wallets.name(0, order.from()), id(order)).map(DecidedId::sequence),
                    () -> "the outcome of " + order);
        }
    }

    /** The state that a fresh start makes of the committed events. */
    private long digestOfReplay() {
        return FollowedLog.of(live, committed.events).digest();
    }
}
