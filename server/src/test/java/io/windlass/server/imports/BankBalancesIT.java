package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements with balances, imported into a node with four partitions. */
@Tag("wallet")
class BankBalancesIT {
    private static final String GAP = "a statement is missing";

    @TempDir
    private static Path directory;

    private static RunningServer server;

    /** A row of the bank on a day of March, in whole euros. */
    private record Payment(int day, String party, int amount, int before) {
        int after() {
            return before + amount;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        server = Launch.on(directory.resolve("data"))
                .with("groups.money.partitions=4")
                .startReady();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void anEqualRowOfTheNextStatementIsNewAndARepeatedStatementIsKnown() throws IOException {
        for (int opening : List.of(0, 20, 0, 20, 40)) {
            assertEquals("", run("a", mt940(rows(2, opening, 20))).done().errors());
        }
        assertEquals(60, posted("a"));
    }

    @Test
    void aGapIsBookedWithBothFiguresUnlessAnOptionStopsIt() throws IOException {
        String gap = GAP + ": the bank's balance is 100.00 EUR on 2026-03-02, and 350.00 before the rows of 2026-03-30";
        run("b", mt940(rows(2, 0, 100))).done();

        run("b", mt940(rows(30, 350, 30)), "--stop-at-gap").refused(1, gap);
        assertEquals(100, posted("b"));
        assertEquals(gap + "\n", run("b", mt940(rows(30, 350, 30))).done().errors());
        assertEquals(
                "", run("b", mt940(rows(3, 100, 250)), "--stop-at-gap").done().errors());
        assertEquals(380, posted("b"));
    }

    @Test
    void aFileWhoseBalancesComeAgainIsRepeatedWithoutAWarning() throws IOException {
        String file = csv(rows(2, 100, 10, -10, 10, 5));
        run("m", file).done();

        assertEquals("", run("m", file).done().errors());
    }

    @Test
    void aGapInsideAFileIsNamedOnce() throws IOException {
        String errors = run("c", mt940(rows(2, 0, 100)) + mt940(rows(4, 350, 30)))
                .done()
                .errors();

        assertEquals(1, errors.lines().filter(line -> line.startsWith(GAP)).count(), errors);
    }

    @Test
    void transfersBesideTheImportsMakeNoGap() throws IOException {
        run("d", csv(rows(2, 500, 100))).done();
        server.client()
                .post(
                        "/v1/wallet/balance-transfer",
                        "{\"transaction_id\":\"t\",\"from_account\":\"d\",\"to_account\":\"income:Ann\","
                                + "\"amount\":\"7\",\"currency\":\"EUR\"}")
                .expect(200);

        assertEquals("", run("d", csv(rows(3, 600, 5))).done().errors());
    }

    @Test
    void rowsWithoutBalancesFillAGapAndAreKnownInEitherOrder() throws IOException {
        String bare = "Date,Payee,Amount (EUR)\n";
        run("e", csv(rows(2, 0, 20))).done();
        run("e", bare + "2026-03-02,Ann,+20\n".repeat(2)).done();
        assertEquals("", run("e", csv(rows(3, 40, 5))).done().errors());
        run("e", csv(rows(2, 0, 20, 20))).done();

        assertEquals(45, posted("e"));
    }

    @Test
    void idsThatBeginAnewEachWeekHideNoPayment() throws IOException {
        run("f", ofx(List.of(new Payment(2, "Ann", 20, 100)))).done();
        run("f", ofx(List.of(new Payment(9, "Ben", 20, 120)))).done();

        assertEquals(40, posted("f"));
    }

    @Test
    void theBalanceOfALaterDownloadProvesNothing() throws IOException {
        for (int day : List.of(2, 30)) {
            String file = ofx(rows(day, 100, day)).replace("<DTASOF>202603", "<DTASOF>202604");
            assertEquals("", run("g", file).done().errors());
        }
    }

    @Test
    void statementsWhoseValueDatesInterleaveHaveNoGap() throws IOException {
        run("l", mt940(List.of(new Payment(2, "Ann", 1, 100), new Payment(5, "Ben", 2, 101))))
                .done();

        assertEquals("", run("l", mt940(rows(4, 103, 7))).done().errors());
    }

    @Test
    void aStatementInAnotherFormatIsKnown() throws IOException {
        run("h", csv(rows(2, 100, 20, -5))).done();
        run("h", mt940(rows(2, 100, 20, -5, 1))).done();

        assertEquals(16, posted("h"));
    }

    @Test
    void rowsThatTheBankHasReorderedOrShiftedAreKnownWithAWarning() throws IOException {
        run("i", csv(rows(2, 100, 10))).done();
        assertTrue(run("i", csv(rows(2, 100, 5, 10))).done().errors().contains("other balances"));
        run("j", csv(List.of(new Payment(2, "Ann", 1, 100), new Payment(3, "Ben", 2, 101))))
                .done();
        run("j", csv(List.of(new Payment(2, "Ann", 1, 150), new Payment(3, "Ben", 2, 151))))
                .done();

        assertEquals(List.of(15, 3), List.of(posted("i"), posted("j")));
    }

    @Test
    void aRowThatWasRefusedIsBookedByTheNextImport() throws IOException {
        server.client().put("/v1/accounts/k", "{\"currency\":\"EUR\"}").expect(201);
        run("k", csv(rows(2, 100, -10))).refused(1, "refused");
        server.client()
                .post("/v1/accounts/k/limit", "{\"overdraft_limit\":\"50\"}")
                .expect(200);

        run("k", csv(rows(2, 90, -10))).done();
        run("k", csv(rows(2, 100, -10))).done();

        assertEquals(-20, posted("k"));
    }

    /** Few amounts make a balance come again, so that even the bank's figures may allow two histories. */
    @Seeds(40)
    void theBalanceMovesAsTheBanksDoesOrTheImportHasSaidSo(long seed) throws IOException {
        Random random = new Random(seed);
        List<Payment> history = history(random, List.of(-20, -10, 10, 20, 20));
        BitSet seen = new BitSet();
        StringBuilder told = new StringBuilder();
        run("any" + seed, csv(rows(1, 0, 1_000))).done();
        for (List<Integer> cut : cuts(random, history.size())) {
            String file = csv(history.subList(cut.get(0), cut.get(1)));
            VerbRun run = run("any" + seed, file);
            seen.set(cut.get(0), cut.get(1));
            told.append(file);
            if (run.exit() != 0 || run.errors().matches("(?s).*(" + GAP + "|compare the account).*")) {
                return;
            }
            assertEquals(history.get(seen.length() - 1).after(), posted("any" + seed), told::toString);
        }
    }

    @Seeds(40)
    void whereNoBalanceComesAgainEachRowIsBookedOnceAndOnlyGapsAreNamed(long seed) throws IOException {
        Random random = new Random(seed);
        List<Payment> history = history(random, List.of(10, 10, 10, 20, -1));
        int format = random.nextInt(3);
        BitSet seen = new BitSet();
        StringBuilder told = new StringBuilder();
        List<List<Integer>> cuts = cuts(random, history.size());
        if (random.nextInt(3) == 0) {
            Collections.shuffle(cuts, random);
        }
        for (List<Integer> cut : cuts) {
            List<Payment> rows = history.subList(cut.get(0), cut.get(1));
            String file = List.of(csv(rows), mt940(rows), ofx(rows)).get(format);
            VerbRun run = run("exact" + seed, file).done();
            seen.set(cut.get(0), cut.get(1));
            told.append(file).append(run.errors());

            assertEquals(seen.stream().map(i -> history.get(i).amount()).sum(), posted("exact" + seed), told::toString);
            boolean lacksPrevious =
                    seen.previousSetBit(cut.get(0) - 1) != cut.get(0) - 1 && seen.nextSetBit(0) < cut.get(0);
            boolean lacksNext = seen.nextSetBit(cut.get(1)) > cut.get(1);
            boolean hasGap = seen.nextClearBit(seen.nextSetBit(0)) < seen.length();
            assertTrue(run.errors().contains(GAP) ? hasGap : !lacksPrevious && !lacksNext, told::toString);
        }
    }

    private static List<Payment> history(Random random, List<Integer> amounts) {
        List<Payment> history = new ArrayList<>();
        for (int day = 1, balance = 1_000; history.size() < 9; day += random.nextInt(6) / 3 * random.nextInt(1, 4)) {
            int amount = amounts.get(random.nextInt(amounts.size()));
            history.add(new Payment(day, random.nextInt(4) == 0 ? "Ben" : "Ann", amount, balance));
            balance += amount;
        }
        return history;
    }

    /** The first row of each statement and the one after its last. Some are omitted, repeated, or begin earlier. */
    private static List<List<Integer>> cuts(Random random, int rows) {
        List<List<Integer>> cuts = new ArrayList<>();
        for (int from = 0, to; from < rows; from = to) {
            to = Math.min(rows, from + random.nextInt(1, 4));
            int overlap = random.nextInt(3) == 0 ? random.nextInt(from + 1) : 0;
            int copies = List.of(0, 1, 1, 1, 1, 2).get(random.nextInt(6));
            cuts.addAll(Collections.nCopies(copies, List.of(from - overlap, to)));
        }
        return cuts;
    }

    private static List<Payment> rows(int day, int opening, int... amounts) {
        List<Payment> rows = new ArrayList<>();
        for (int amount : amounts) {
            rows.add(new Payment(
                    day, "Ann", amount, rows.isEmpty() ? opening : last(rows).after()));
        }
        return rows;
    }

    private static Payment last(List<Payment> rows) {
        return rows.get(rows.size() - 1);
    }

    private static String csv(List<Payment> rows) {
        return rows.stream()
                .map(row -> "2026-03-%02d,%s,%+d,%d\n".formatted(row.day, row.party, row.amount, row.after()))
                .collect(Collectors.joining("", "Date,Payee,Amount (EUR),Balance\n", ""));
    }

    private static String mt940(List<Payment> rows) {
        return rows.stream()
                .map(row -> ":61:2603%02d%s%d,NTRFNONREF\n:86:%s\n"
                        .formatted(row.day, row.amount < 0 ? "D" : "C", Math.abs(row.amount), row.party))
                .collect(Collectors.joining(
                        "",
                        ":20:X\n:25:123\n:60F:C2603%02dEUR%d,\n".formatted(rows.get(0).day, rows.get(0).before),
                        ":62F:C2603%02dEUR%d,\n-\n"
                                .formatted(last(rows).day, last(rows).after())));
    }

    /** The ids count the rows of the file. */
    private static String ofx(List<Payment> rows) {
        String end = "202603%02d".formatted(last(rows).day);
        return rows.stream()
                .map(row -> "<STMTTRN><DTPOSTED>202603%02d<TRNAMT>%d<FITID>%06d<NAME>%s</STMTTRN>\n"
                        .formatted(row.day, row.amount, rows.indexOf(row) + 1, row.party))
                .collect(Collectors.joining(
                        "",
                        "<OFX><STMTRS><CURDEF>EUR<BANKTRANLIST><DTEND>" + end + "\n",
                        "</BANKTRANLIST><LEDGERBAL><BALAMT>%d<DTASOF>%s</LEDGERBAL></STMTRS></OFX>\n"
                                .formatted(last(rows).after(), end)));
    }

    private static int posted(String account) {
        String path = "/v1/accounts/" + account + "?consistency=strong";
        return Integer.parseInt(server.client().get(path).at("/posted").replace(".00", ""));
    }

    private static VerbRun run(String account, String text, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve(account), text);
        Stream<String> usual =
                Stream.of("import", "--target=" + server.client().base(), "--account=" + account, file.toString());
        return VerbRun.of(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }
}
