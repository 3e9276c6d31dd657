package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.PartitionedWallet.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.feature.contract.DueWork;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.rule.CommandId;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The books by value date, against a list of what each account was meant to get on which day. */
class ValueDatesTest {
    private static final List<String> ACCOUNTS = List.of("bank", in(1), in(2), in(3), in(4));
    private static final String TRIAL = "GET /v1/audit/trial-balance";
    private static final String REVERSE = "POST /v1/transfers/{transfer_id}/reverse";
    private static final String QUERY = "POST /v1/balances/query";
    private static final String SUM = "GET /v1/balances/sum";
    private static final String OLD = "2020-02-29";

    private final List<Entry> entries = new ArrayList<>();
    private PartitionedWallet wallet;
    private LocalDate firstDay;
    private int daysPassed;
    private int partitions;

    private record Entry(String account, LocalDate day, String id, long change) {}

    private void open(int count) {
        partitions = count;
        wallet = new PartitionedWallet(partitions);
        firstDay = LocalDate.parse(
                values("opened_at", wallet.open("bank", "external")).get(0).substring(0, 10));
        ACCOUNTS.subList(1, 5).forEach(id -> wallet.open(id, "customer", "overdraft_limit", "99999"));
    }

    @Seeds(4)
    void everyKindOfMovementCountsOnItsValueDateThroughSplits(long seed) {
        Random random = new Random(seed);
        open(1 + random.nextInt(2));
        int begin = 1 + random.nextInt(40);
        int caughtUp = begin + random.nextInt(40);
        for (int step = 1; step <= 90; step++) {
            if (step == begin) {
                beginIndex();
            }
            if (step == caughtUp) {
                runs().forEach(run -> new DueWork<>(run).runJob());
            }
            // Each movement gets a block of its own, so that no neighbour lists it.
            runs().forEach(run -> skipBlock(run));
            move(random, step);
            int days = random.nextInt(5) == 0 ? 1 : 0;
            daysPassed += days;
            wallet.pass(Duration.ofDays(days).plusSeconds(1));
            if (step % 30 == 0) {
                check(random);
            }
            if (step == 30 || step == 60) {
                wallet.split();
                partitions *= 2;
            }
        }
        wallet.checkRest();
    }

    private Stream<LiveRun<Wallets>> runs() {
        return IntStream.rangeClosed(1, partitions).mapToObj(wallet::at);
    }

    private void beginIndex() {
        for (int partition = 1; partition <= partitions; partition++) {
            wallet.submit(partition, new ArchivalCommand.BeginVolumes());
            wallet.submit(partition, new ArchivalCommand.IndexValueDates(0, 1, List.of()));
        }
    }

    private static void skipBlock(LiveRun<Wallets> run) {
        while (run.log().size() % 256 != 0) {
            Id128 name = new Id128(1, run.log().size());
            run.submit(new ArchivalCommand.IndexPayment(List.of(name), name, name));
        }
        run.commitAll();
    }

    private LocalDate today() {
        return firstDay.plusDays(daysPassed);
    }

    private LocalDate anyDay(Random random) {
        return switch (random.nextInt(12)) {
            case 0 -> LocalDate.of(1, 1, 1);
            case 1 -> LocalDate.of(9999, 12, 31);
            default -> today().plusDays(random.nextInt(12) - 8L);
        };
    }

    private void move(Random random, int step) {
        List<String> ids = new ArrayList<>(ACCOUNTS);
        Collections.shuffle(ids, random);
        String id = "t" + step;
        String from = ids.get(0);
        String to = ids.get(1);
        boolean isDated = random.nextInt(4) > 0;
        LocalDate day = isDated ? anyDay(random) : today();
        Object[] date = isDated ? new Object[] {"value_date", day.toString()} : new Object[0];
        Map<String, Object> order = new HashMap<>(order(id, from, to, "7"));
        order.put("strategy", random.nextBoolean() ? "saga" : "tcc");
        expect(id, from, to, day);
        int kind = step % 4;
        switch (kind) {
            case 0 -> finish("POST /v1/transfers", order, date);
            case 1 -> finish("POST /v1/transfers", order, "metadata", Map.of("date", day.toString()));
            default -> {
                Map<String, Object> first = leg(from, to);
                if (kind == 3) {
                    wallet.hold("h" + id, from, random.nextBoolean() ? to : "", "7");
                    wallet.carryAll();
                    first = Map.of("op", "capture", "hold_id", "h" + id, "from_account", from, "to_account", to);
                }
                finish(
                        "POST /v1/transfers/group",
                        Map.of("transaction_id", id, "legs", List.of(first, leg(to, ids.get(2)))),
                        date);
                expect(id, to, ids.get(2), day);
            }
        }
        if (random.nextInt(3) == 0) {
            wallet.pass(Duration.ofSeconds(1));
            LocalDate back = Collections.max(List.of(day, anyDay(random)));
            Map<String, Object> refund = Map.of("transfer_id", id, "from_account", from, "transaction_id", "r" + id);
            finish(REVERSE, refund, "value_date", back.toString());
            has(wallet.call(REVERSE, refund, "value_date", OLD), "'differs':['value_date']");
            if (kind > 1) {
                expect("r" + id, ids.get(2), to, back);
            }
            expect("r" + id, to, from, back);
        }
    }

    static Map<String, Object> leg(String from, String to) {
        return Map.of("from_account", from, "to_account", to, "amount", "7", "currency", "USD");
    }

    private void finish(String endpoint, Map<String, Object> fields, Object... more) {
        wallet.call(endpoint, fields, more);
        wallet.carryAll();
        has(wallet.call(endpoint, fields, more), "SUCCEEDED");
    }

    private void expect(String id, String from, String to, LocalDate day) {
        entries.add(new Entry(from, day, id, -7));
        entries.add(new Entry(to, day, id, 7));
    }

    private long balance(String account, LocalDate day) {
        return entries.stream()
                .filter(one -> one.account.equals(account) && !one.day.isAfter(day))
                .mapToLong(Entry::change)
                .sum();
    }

    private void check(Random random) {
        for (int i = 0; i < 4; i++) {
            List<LocalDate> days =
                    Stream.of(anyDay(random), anyDay(random)).sorted().toList();
            LocalDate day = days.get(i % 2);
            assertEquals(
                    ACCOUNTS.stream().map(id -> balance(id, day) + ".00").toList(),
                    values("posted", wallet.call(QUERY, Map.of("accounts", ACCOUNTS, "value_date", day.toString()))));
            has(wallet.call(SUM, Map.of("value_date", day.toString())), "'accounts':5,'posted':'0.00'");
            for (String account : ACCOUNTS) {
                has(
                        wallet.read(account, "/balance", "value_date", day.toString()),
                        "'posted':'" + balance(account, day) + ".00'");
                has(
                        wallet.call(SUM, Map.of("prefix", account, "value_date", day.toString())),
                        "'accounts':1,'posted':'" + balance(account, day) + ".00'");
                checkStatement(account, days.get(0), days.get(1), i < 2 ? "asc" : "desc", 1 + random.nextInt(6));
            }
            has(
                    wallet.call(TRIAL, Map.of("value_date", day.toString())),
                    "'balanced':true",
                    "'posted_customers':'" + -balance("bank", day) + ".00','in_transit':'0.00'");
        }
    }

    private void checkStatement(String account, LocalDate first, LocalDate last, String order, long limit) {
        String page = wallet.read(
                account,
                "/statement",
                "first_value_date",
                first.toString(),
                "last_value_date",
                last.toString(),
                "order",
                order,
                "limit",
                limit);
        long balance = balance(account, first.minusDays(1));
        has(
                page,
                "'balance':'" + balance + ".00','at':'" + first,
                "'balance':'" + balance(account, last) + ".00','at':'" + last);
        List<String> rows = rows(wallet, account, page, limit);
        if (order.equals("desc")) {
            Collections.reverse(rows);
        }
        assertEquals(
                entries.stream()
                        .filter(one ->
                                one.account.equals(account) && !one.day.isBefore(first) && !one.day.isAfter(last))
                        .sorted(Comparator.comparing(Entry::day))
                        .map(Entry::id)
                        .toList(),
                values("transaction_id", rows.toString()));
        for (String row : rows) {
            balance += row.contains("debit") ? -7 : 7;
            has(row, "'balance_after':'" + balance + ".00'");
        }
    }

    /** The rows of a page and of all that follow it. */
    static List<String> rows(PartitionedWallet wallet, String account, String page, long limit) {
        List<String> rows = new ArrayList<>();
        Pattern.compile("\\{\"position[^}]*").matcher(page).results().forEach(row -> rows.add(row.group()));
        for (String cursor : values("next_cursor", page)) {
            rows.addAll(
                    rows(wallet, account, wallet.read(account, "/statement", "cursor", cursor, "limit", limit), limit));
        }
        return rows;
    }

    static List<String> values(String member, String json) {
        return Pattern.compile('"' + member + "\":\"([^\"]*)")
                .matcher(json)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void aTransferBetweenPartitionsIsInTransitFromItsValueDateAndARefusedOneCountsNowhere() {
        open(4);
        wallet.act(in(3), "close");
        wallet.transfer("refused", in(1), in(3), "1", "value_date", OLD);
        wallet.carryAll();
        wallet.transfer("t", in(1), in(2), "7", "value_date", OLD);
        wallet.carry(1, 2);

        has(wallet.call(TRIAL, Map.of("value_date", OLD)), "'in_transit':'-7.00'");
        has(wallet.call(SUM, Map.of("value_date", OLD)), "'estimated':true");
        has(wallet.call(TRIAL, Map.of("value_date", "2020-02-28")), "'in_transit':'0.00'");
        has(wallet.read(in(1), "/statement", "last_value_date", OLD), "'rows':[]");
        has(wallet.read("nobody", "/statement", "last_value_date", OLD), "account-not-found");
        has(wallet.read("nobody", "/balance", "value_date", OLD), "account-not-found");
    }

    @Test
    void aBalanceByValueDateMayLeaveSixtyFourBits() {
        open(1);
        wallet.open("other", "external");
        for (String id : List.of("a", "b")) {
            wallet.transfer(id, "bank", "other", "90000000000000000", "value_date", OLD);
            wallet.transfer(id, "other", "bank", "90000000000000000");
        }
        has(wallet.read("other", "/balance", "value_date", OLD), "'posted':'180000000000000000.00'");
    }

    /** Pays from the bank; the ids are the prefix with a number. */
    private void pay(String prefix, int count, Optional<LocalDate> day) {
        int dollar = wallet.at(1).decided().findCurrency("USD").orElseThrow().number();
        for (int i = 0; i < count; i++) {
            Transfer plain = Transfer.of(CommandId.of(prefix + i), 0, "bank", in(1), 700, dollar);
            wallet.at(1).submit(day.isEmpty() ? plain : new NotedTransfer(plain.with(Note.NONE.dated(day))));
            expect(prefix + i, "bank", in(1), day.orElse(today()));
        }
        wallet.at(1).commitAll();
    }

    @Test
    void theStatementOfABusyAccountPassesALongImport() {
        open(1);
        pay("before", 3, Optional.empty());
        pay("old", Statement.EVENTS_MAX + 200, Optional.of(LocalDate.parse(OLD)));
        pay("after", 3, Optional.empty());
        checkStatement("bank", today(), today(), "asc", 4);
        checkStatement("bank", today(), today(), "desc", 4);
        pay("late", 1, Optional.of(LocalDate.parse(OLD)));

        has(wallet.read(in(1), "/balance", "value_date", OLD), "'posted':'141407.00'");
        has(wallet.read(in(1), "/statement", "last_value_date", OLD), "'balance_after':'700.00'");
    }

    @Test
    void olderValueDatesAreIndexedOnceAndThenNoQuestionScansTheLog() {
        open(1);
        pay("old", 2, Optional.of(LocalDate.parse(OLD)));
        pay("before", 6_000, Optional.empty());
        has(wallet.read("bank", "/balance", "value_date", OLD), "'posted':'-14.00'");
        beginIndex();
        assertTrue(new DueWork<>(wallet.at(1)).runJob());
        assertFalse(new DueWork<>(wallet.at(1)).runJob());
        pay("after", 6_000, Optional.empty());
        pay("new", 1, Optional.of(LocalDate.parse(OLD)));

        long before = wallet.at(1).reads();
        has(wallet.read("bank", "/balance", "value_date", OLD), "'posted':'-21.00'");
        assertTrue(wallet.at(1).reads() - before < 600);
    }

    @Test
    void theBooksOfAnImportReadTheLogOnceAndFollowNoTrail() {
        open(1);
        int dollar = wallet.at(1).decided().findCurrency("USD").orElseThrow().number();
        Note old = Note.NONE.dated(Optional.of(LocalDate.parse(OLD)));
        for (int i = 0; i < 600; i++) {
            wallet.open("user" + i, "customer");
        }
        for (int i = 0; i < 6_000; i++) {
            Transfer plain = Transfer.of(CommandId.of("t" + i), 0, "bank", "user" + i % 600, 100, dollar);
            wallet.at(1).submit(new NotedTransfer(plain.with(old)));
        }
        wallet.at(1).commitAll();
        long before = wallet.at(1).reads();

        has(wallet.call(TRIAL, Map.of("value_date", OLD)), "'posted_customers':'6000.00','in_transit':'0.00'");
        has(wallet.call(SUM, Map.of("value_date", OLD, "prefix", "user")), "'accounts':600,'posted':'6000.00'");
        long reads = wallet.at(1).reads() - before;
        assertTrue(reads < 2 * 7_000, () -> reads + " reads");

        String cut = values("cut", wallet.call(TRIAL, Map.of())).get(0);
        for (int i = 0; i < 600; i++) {
            wallet.transfer("later" + i, "bank", "user" + i, "1");
        }
        has(wallet.call(TRIAL, Map.of("cut", cut)), "'accounts':605,'posted_customers':'6000.00'");
    }
}
