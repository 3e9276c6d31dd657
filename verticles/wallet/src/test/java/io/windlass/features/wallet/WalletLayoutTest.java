package io.windlass.features.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.accounts.AccountChange;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.accounts.ChooseStripes;
import io.windlass.features.wallet.accounts.CurrencyEvent;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.PrefixCommand;
import io.windlass.features.wallet.accounts.PrefixEvent;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.accounts.StripingEvent;
import io.windlass.features.wallet.api.WalletEndpoints;
import io.windlass.features.wallet.holds.HoldSamples;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.ArchivalEvent;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedRefused;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Reversals;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferRefused;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.VersionGaps;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.features.wallet.legacy.CreditTransfer;
import io.windlass.features.wallet.legacy.EndTransfer;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.legacy.TransferReserved;
import io.windlass.features.wallet.orders.AccountOrdered;
import io.windlass.features.wallet.orders.AccountOwner;
import io.windlass.features.wallet.orders.OrderAccount;
import io.windlass.features.wallet.orders.OrderPosting;
import io.windlass.features.wallet.orders.OrderRefund;
import io.windlass.features.wallet.orders.OrderTransfer;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.features.wallet.orders.Ownership;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.features.wallet.orders.TransferOrdered;
import io.windlass.features.wallet.packed.MalformedCodes;
import io.windlass.features.wallet.runs.StepSamples;
import io.windlass.features.wallet.saga.ReserveRefused;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.features.wallet.tcc.BranchTried;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The bytes of every event as they are in logs; {@code -Dgolden=rewrite} writes the files anew,
 * which is allowed only as long as nobody has such a log.
 */
class WalletLayoutTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/wallet");
    private static final WalletFeature FEATURE = new WalletFeature();
    private static final CommandId UUID = new CommandId(new Id128(0x0102030405060708L, 0x090a0b0c0d0e0f10L), "");
    private static final Skips LINKS = new Skips(0x40, 0x41, 0x42);

    @TestFactory
    Stream<DynamicTest> eventsKeepTheirBytes() {
        return samples().entrySet().stream()
                .map(sample ->
                        DynamicTest.dynamicTest(sample.getKey(), () -> compare(sample.getKey(), sample.getValue())));
    }

    @Test
    void everyEventHasASample() {
        List<Integer> declared =
                FEATURE.events().stream().map(MessageType::number).sorted().toList();
        assertEquals(
                declared,
                samples().values().stream().map(Event::type).distinct().sorted().toList());
    }

    @Test
    void transferredOfPlainUuidsHas88Bytes() {
        assertEquals(88, bytes(samples().get("Transferred")).length);
    }

    @Test
    void numbersAndCodesAreForEver() throws IOException {
        Map<Integer, String> numbers = new TreeMap<>();
        FEATURE.commands().forEach(type -> numbers.put(type.number(), type.name()));
        FEATURE.events().forEach(type -> numbers.put(type.number(), type.name()));
        List<String> lines = new ArrayList<>();
        numbers.forEach((number, name) -> lines.add("0x" + hex(number) + " " + name));
        for (WalletRejection rejection : WalletRejection.values()) {
            lines.add(rejection.number() + " " + rejection.code() + " " + rejection.status());
        }
        MalformedCodes.all().forEach((code, number) -> lines.add(number + " " + code + " malformed"));
        for (Endpoint<Wallets> endpoint : WalletEndpoints.all(Map.of(), ReservedPrefixes.NONE)) {
            lines.add(endpoint.number() + " " + endpoint.method() + " " + endpoint.path());
        }
        golden("numbers.txt", lines.stream().collect(Collectors.joining("\n", "", "\n")));
    }

    private static Map<String, Event<Wallets>> samples() {
        Balances after = new Balances(AccountState.FROZEN, 0x11, -0x12, 0x13, 0x14, 4_096);
        AccountChange change = new AccountChange(0x21, 0x22, 0x23, after, LINKS.named(2));
        Metadata metadata = new Metadata(new TreeMap<>(Map.of("team", "red", "a", "b")));
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();

        samples.put(
                "AccountOpened",
                new AccountEvent.AccountOpened(
                        0x66, new OpenAccount(7, "alice", 0x99, AccountKind.SYSTEM, 0x55, metadata)));
        samples.put("AccountFrozen", new AccountEvent.AccountFrozen(Direction.CREDIT, change, "lost card"));
        samples.put("AccountUnfrozen", new AccountEvent.AccountUnfrozen(change, ""));
        samples.put("AccountClosed", new AccountEvent.AccountClosed(change));
        samples.put("CustomerMade", new AccountEvent.CustomerMade(change));
        samples.put("LimitSet", new AccountEvent.LimitSet(change));
        samples.put("Transferred", new Transferred(UUID, 7, 0x99, 0x31, 0x32, side(0x33, 0), side(0x34, 0)));
        samples.put(
                "Transferred-tail",
                new Transferred(CommandId.of("t-1"), 7, 0x99, 0x31, 0x32, side(0x33, 1), side(0x34, 3)));
        samples.put(
                "TransferRefused",
                new TransferRefused(
                        UUID,
                        7,
                        0x99,
                        0x31,
                        0x32,
                        WalletRejection.INSUFFICIENT_FUNDS,
                        0x30,
                        new TransferRefused.Party(0x33, ""),
                        new TransferRefused.Party(0x34, "")));
        samples.put(
                "TransferRefused-tail",
                new TransferRefused(
                        CommandId.of("t-1"),
                        7,
                        0x99,
                        0x31,
                        0x32,
                        WalletRejection.SOURCE_NOT_FOUND,
                        0,
                        new TransferRefused.Party(0, "alice"),
                        new TransferRefused.Party(0, "bob")));
        samples.putAll(withoutMoney());
        samples.putAll(crossings());
        samples.putAll(orders());
        samples.putAll(archival());
        samples.putAll(HoldSamples.all());
        samples.putAll(withDetails());
        samples.putAll(StepSamples.all());
        return samples;
    }

    private static Map<String, Event<Wallets>> withoutMoney() {
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("CurrencyRegistered", new CurrencyEvent.CurrencyRegistered(2, 165, 3, "POINT", "Point"));
        samples.put("EditionAdopted", new CurrencyEvent.EditionAdopted(1, 1));
        samples.put(
                "StripeLocked", new StripingEvent.StripeLocked(new StripingCommand.LockStripe(UUID.value(), 7, true)));
        TryBranch tried = ((BranchTried) HoldSamples.all().get("BranchTried")).cause();
        samples.put(
                "TryDeferred",
                new DeferredTry.TryDeferred(new DeferredTry(
                        DeferredTry.Id.of(tried.arrival()), Optional.of(tried), Optional.empty(), UUID.value(), 5, 6)));
        samples.put("TryAbandoned", TryAbandoned.of(HoldSamples.all().get("BranchTried")));
        samples.put("VersionsSkipped", new VersionGaps.VersionsSkipped(new VersionGaps.SkipVersions(0x11), 0x12));
        samples.put("PrefixReserved", new PrefixEvent.PrefixReserved(new PrefixCommand.ReservePrefix(7, "users:")));
        SpreadPrefix users = new SpreadPrefix(Wallets.name(7, "users:"), 0x11, 1, 4);
        samples.put("PrefixShared", new PrefixEvent.PrefixShared(new PrefixCommand.SharePrefix(users)));
        samples.put("StripesChosen", new ChooseStripes.StripesChosen(new ChooseStripes.NoteStripes(0x66, false)));
        return samples;
    }

    private static Map<String, Event<Wallets>> archival() {
        Id128 name = new Id128(1, 2);
        Reversal sum = new Reversal(new Reversal.Id(name, UUID.value()), 5, List.of(new Reversal.Part(UUID, 5)));
        Note note = new Note(
                "",
                Metadata.NONE,
                Optional.empty(),
                Optional.of(new Note.Details(Optional.empty(), "", Optional.of("o-1"))));
        return Map.of(
                "CheckpointsBegun",
                new ArchivalEvent.CheckpointsBegun(new ArchivalCommand.BeginCheckpoints()),
                "VolumesBegun",
                new ArchivalEvent.VolumesBegun(new ArchivalCommand.BeginVolumes()),
                "ValueDatesIndexed",
                new ArchivalEvent.ValueDatesIndexed(new ArchivalCommand.IndexValueDates(1, 600, List.of(255L, 511L))),
                "ReversalsArchived",
                new ArchivalEvent.ReversalsArchived(true, List.of(new Reversals.Total(3, sum))),
                "DepartedArchived",
                new ArchivalEvent.DepartedArchived(new ArchivalCommand.ArchiveDeparted(List.of(5L, 3L), List.of(4L))),
                "PaymentIndexed",
                new ArchivalEvent.PaymentIndexed(
                        new ArchivalCommand.IndexPayment(List.of(name), new Id128(3, 4), UUID.value()), List.of(6L)),
                "NotedRefused-reference",
                new NotedRefused(
                        new NotedTransfer(
                                Transfer.of(UUID, 7, "alice", "bob", 0x31, 0x99).with(note)),
                        new Denial(WalletRejection.SOURCE_FROZEN, 0)));
    }

    /** Events of format 3. */
    private static Map<String, Event<Wallets>> withDetails() {
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>(HoldSamples.withDetails());
        IdClaim claim = new IdClaim(new Id128(1, 2), UUID.value(), new Id128(3, 4), 5);
        samples.put("IdsClaimed", new IdsClaimed(new ClaimIds(List.of(claim))));
        return samples;
    }

    /** Events of transfers between partitions. */
    private static Map<String, Event<Wallets>> crossings() {
        Transfer transfer = Transfer.of(CommandId.of("t-1"), 7, "alice", "bob", 0x31, 0x99);
        TransferAcross across = new TransferAcross(transfer, 3, true);
        CreditTransfer credit = new CreditTransfer(new Arrival(0x101, 0x41), transfer);
        Id128 source = transfer.from().name();
        WalletRejection frozen = WalletRejection.DESTINATION_FROZEN;
        EndTransfer done =
                new EndTransfer(new Arrival(0x301, 0x42), source, UUID.value(), Optional.empty(), 0x51, 0x52, 0x53);
        Touched plain = new Touched(0x33, 0x34, 0x35, 0x36, 0, Skips.NONE);
        Touched linked = new Touched(0x33, 0x34, 0x35, 0x36, 3, LINKS);
        Map<String, Event<Wallets>> samples = new LinkedHashMap<>();
        samples.put("TransferReserved", new TransferReserved(across, plain));
        samples.put("TransferReserved-tail", new TransferReserved(across, linked));
        samples.put("ReserveRefused", new ReserveRefused(across, WalletRejection.INSUFFICIENT_FUNDS, 0x30));
        samples.put("CreditDecided", new CreditDecided(credit, Optional.empty(), Optional.of(plain)));
        samples.put("CreditDecided-tail", new CreditDecided(credit, Optional.of(frozen), Optional.empty()));
        samples.put("TransferEnded", new TransferEnded(done, transfer, 3, 0x61, 0x62, plain));
        byte[] confirmed = new Sink(12).u32(0x301).u64(0x43).toBytes();
        MessageType<Event<Wallets>> type = Crossings.CHANNELS.event();
        samples.put("Confirmed", type.read(new Source(confirmed)));
        return samples;
    }

    /** Events of what other features have ordered. */
    private static Map<String, Event<Wallets>> orders() {
        Arrival arrival = new Arrival(0x106, 0x41);
        Transfer transfer = Transfer.of(CommandId.of("t-1"), 7, "alice", "bob", 0x31, 0x99);
        TransferOwner owner = new TransferOwner(
                "/v1/reservations",
                new TransferOwner.Listener(6, "h1:1", 3),
                Optional.of(new TransferOwner.Payment("h1:1-1", 0x38, -1)),
                true);
        Note note = new Note(
                "", Metadata.NONE, Optional.empty(), Optional.empty(), 0, Optional.empty(), Optional.of(owner));
        Transfer owned = new Transfer(transfer.id(), 7, transfer.from(), transfer.to(), 0x31, 0x99, note);
        OrderTransfer order = new OrderTransfer(arrival, 0x0605, "h1:1", transfer, 3);
        OpenAccount opening = new OpenAccount(7, "hotel:h1", 0x99, AccountKind.SYSTEM, 0, Metadata.NONE);
        return Map.of(
                "TransferOrdered",
                new TransferOrdered(order, true, 0x32, 0x33),
                "PostingOrdered",
                new OrderPosting.PostingOrdered(new OrderPosting(arrival, owned)),
                "AccountClaimed",
                new OwnedAccounts.AccountClaimed(new OwnedAccounts.ClaimAccount(new OwnedAccounts.OwnedAccount(
                        0x37,
                        new AccountOwner(
                                "payments",
                                AccountOwner.Access.GUARDED,
                                "advice",
                                Ownership.of("/v1/payments", 7, "payments:")),
                        7))),
                "RefundCounted",
                new OrderRefund.RefundCounted(
                        new OrderRefund(
                                order,
                                new Reversal.Id(
                                        transfer.to().name(), transfer.id().value()),
                                0x34),
                        0x35,
                        0x36),
                "AccountOrdered",
                new AccountOrdered(new OrderAccount(arrival, opening)));
    }

    private static Transferred.Side side(long handle, int levels) {
        return new Transferred.Side(handle, handle + 16, handle + 32, levels, LINKS.named(levels));
    }

    private static void compare(String name, Event<Wallets> event) throws IOException {
        byte[] bytes = bytes(event);
        golden(name + "-v1.hex", lines(bytes));
        MessageType<Event<Wallets>> type = FEATURE.events().stream()
                .filter(one -> one.number() == event.type())
                .findFirst()
                .orElseThrow();
        assertEquals(event, type.read(new Source(bytes)));
        assertEquals(event.asShown().type(), event.shownType());
        assertEquals(event.shownType(), FEATURE.shownType(type, new Source(bytes)));
    }

    private static void golden(String file, String actual) throws IOException {
        Path path = GOLDEN.resolve(file);
        if ("rewrite".equals(System.getProperty("golden"))) {
            Files.writeString(path, actual, StandardCharsets.UTF_8);
        }
        assertEquals(Files.readString(path, StandardCharsets.UTF_8), actual, file);
    }

    private static byte[] bytes(Event<Wallets> event) {
        Sink sink = new Sink(16);
        event.write(sink);
        return sink.toBytes();
    }

    private static String lines(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (int from = 0; from < bytes.length; from += 8) {
            int to = Math.min(from + 8, bytes.length);
            text.append(HexFormat.ofDelimiter(" ").formatHex(bytes, from, to)).append('\n');
        }
        return text.toString();
    }

    private static String hex(int number) {
        return HexFormat.of().withUpperCase().toHexDigits((short) number);
    }
}
