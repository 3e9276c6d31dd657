package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports that overlap, imported into a node with four partitions. */
@Tag("wallet")
class BankIdsIT {
    private static final String HEADING = "Date,Payee,Amount (EUR),Fee,Transaction ID\n";

    @TempDir
    private static Path directory;

    private static RunningServer server;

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
    void aRewordedRowIsKnownAndAChangedAmountIsRefused() throws IOException {
        run("a", HEADING + "2026-01-02,ACME*1,100,1,T1\n2026-01-03,Inn,-20,,T2").done();
        String later = HEADING + "2026-01-03,Acme Ltd,100,1,T1\n2026-01-03,Inn,-20,,T2\n2026-01-03,Inn,-20,,T3\n";

        VerbRun second = run("a", later + "Total,,60").done();
        assertEquals("1 transfer booked, 3 were there already, 0 refused, 1 skipped\n", second.output());
        assertTrue(second.errors().contains("line 5 is not booked: a total"), second::errors);
        run("a", later.replace("-20,,T2", "-22,,T2")).refused(1, "T2 was booked with 20.00");
        run("a", later.replace("-20,,T2", "-22,,T2"), "--same-id=known").done();
        assertPosted("a", "59.00");
    }

    @Test
    void anIdTwiceInAFileNeedsAnOption() throws IOException {
        String file = HEADING + "2026-01-03,Inn,-20,,T2\n".repeat(2);

        run("b", file).refused(1, "is in line 2 too");
        run("b", file, "--same-id=known").done();
        assertPosted("b", "-20.00");
        run("b", file, "--same-id=new").done();
        run("b", file).done();
        assertPosted("b", "-40.00");
    }

    @Test
    void aRewordedRowWithoutAnIdNeedsAnOption() throws IOException {
        String start = HEADING + "2026-01-04,Inn,-5,,\n";
        run("f", start + "2026-01-05,AMZN*1,-30,,").done();
        String later = start + "2026-01-05,Amazon,-30,,\n".repeat(2) + "2026-01-06,Inn,-30,,";

        run("f", later).refused(1, "AMZN*1");
        run("f", later.replace("Inn", "The Inn")).refused(1, "AMZN*1");
        run("f", HEADING + "2026-01-05,Amazon,-30,,T7").refused(1, "AMZN*1");
        run("f", later, "--same-id=known").done();
        run("f", later, "--same-id=known").done();
        assertPosted("f", "-95.00");
        run("f", start + "2026-01-06,Baker,-30,,", "--same-id=new").done();
        run("f", start + "2026-01-06,Baker,-30,,").done();
        assertPosted("f", "-125.00");
    }

    @Test
    void aRowWithoutAnIdWhoseDateHasChangedNeedsAnOption() throws IOException {
        String rows = HEADING + "2026-01-02,Bus,-1,,\n2026-01-05,Inn,-20,,\n2026-01-08,Baker,-300,,\n";
        run("q", rows).done();
        String later = rows.replace("01-05", "01-06") + "2026-01-09,Inn,-20,,";

        run("q", later).refused(1, "2026-01-05");
        run("q", later.replace("Inn", "The Inn")).refused(1, "2026-01-05");
        run("q", rows.replace("01-02", "01-03")).refused(1, "2026-01-02");
        run("q", rows.replace("01-08", "01-07")).refused(1, "2026-01-08");
        run("q", later.replace("01-02", "01-03").replace("01-08", "01-09")).refused(1, "resembles");
        run("q", later, "--same-id=known").done();
        run("q", later, "--same-id=known").done();
        assertPosted("q", "-341.00");
    }

    @Test
    void aDailyPurchaseCountsInExportsThatOverlapOrFollowEachOther() throws IOException {
        for (String days : List.of("12", "234", "5", "89", "67", "123456789")) {
            run("r", HEADING + days.replaceAll("[1-9]", "2026-01-0$0,Inn,-3,,\n"))
                    .done();
        }
        run("r", HEADING + "2026-01-09,Bus,-1,,\n2026-01-10,Inn,-3,,").done();

        assertPosted("r", "-31.00");
    }

    @Test
    void aReversedDuplicateLeavesItsRowKnown() throws IOException {
        String row = "2026-01-04,Inn,-5,,\n";
        run("s", HEADING + row + row).done();
        reverse("s", 0);

        assertEquals("", run("s", HEADING + row).done().errors());
    }

    @Test
    void aCorrectedEntryOfAJournalIsNotBookedAgain() throws IOException {
        String entry = "2026-01-02 Rnet of May\n    flat  500.00 EUR\n    giro\n";
        String start = "2026-01-01 Tea\n    food  2.00 EUR\n    cash\n";
        run("g", start + entry).done();

        run("g", start + entry.replace("Rnet", "Rent")).refused(1, "Rnet");
        run("g", start + entry.replace("flat", "house")).refused(1, "Rnet");
        run("g", start + entry.replace("giro", "card")).refused(1, "Rnet");
        run("g", start + entry.replace("500", "550")).refused(1, "Rnet");
        run("g", entry.replace(" of", "  of")).done();
        run("g", entry + entry.replace("Rnet", "Deposit")).done();
        assertPosted("giro", "-1000.00");
    }

    @Test
    void aFileThatOverlapsNoEarlierOneIsBookedWithAWarning() throws IOException {
        run("i", HEADING + "2026-01-05,Inn,-3,,").done();
        run("i", HEADING + "2026-01-05,Baker,-3,,", "--same-id=known").done();

        VerbRun run = run("i", HEADING + "2026-01-05,Inn,-4,,\n2026-01-06,Inn,-4,,");

        run.done();
        assertTrue(run.errors().contains("line 2 counts as new"), run::errors);
        assertPosted("i", "-14.00");
    }

    @Test
    void twoJournalsWithSimilarEntriesGrowSideBySide() throws IOException {
        String january = "2026-01-28 Salary\n    ann  900.00 EUR\n    payroll\n";
        for (String journal : List.of(january, january + january.replace("-01-", "-02-"))) {
            run("j", journal).done();
            run("j", journal.replace("ann", "ben")).done();
        }
        assertPosted("payroll", "-3600.00");
    }

    @Test
    void aRowWhoseTransferWasReversedCanBeCorrected() throws IOException {
        String rows = HEADING + "2026-01-04,Inn,-5,,\n2026-01-05,Baker,-30,,";
        run("k", rows).done();
        reverse("k", 1);

        run("k", rows.replace("-30", "-3")).done();

        assertPosted("k", "-8.00");
    }

    @Test
    void aKnownRowWhoseTransferWasReversedIsPrintedWithItsRemedy() throws IOException {
        String row = HEADING + "2026-01-04,Inn,-5,,T1000";
        String corrected = row.replace("Inn", "Baker");
        run("l", row).done();
        reverse("l", 0);

        assertTrue(run("l", row).done().errors().contains("reverse that reversal"));
        assertTrue(run("l", corrected).done().errors().contains("--same-id new"));
        assertPosted("l", "0.00");
        reverse("l", 1);
        assertEquals("", run("l", row).done().errors());
        assertPosted("l", "-5.00");
    }

    @Test
    void overlappingStatementsOfOneFileCountOnceUnlessAnOptionSaysOtherwise() throws IOException {
        String overlapping = statement(100, 1) + statement(100, 2) + statement(100, 2);

        run("m", overlapping).done();
        run("m", overlapping, "--same-id=known").done();
        assertPosted("m", "-20.00");
        run("m", overlapping, "--same-id=new").done();
        assertPosted("m", "-50.00");
    }

    @Test
    void consecutiveStatementsMayHaveEqualRows() throws IOException {
        run("n", statement(100, 1) + statement(90, 1) + statement(80, 1)).done();
        run("o", statement(80, 1) + statement(90, 1) + statement(100, 1)).done();

        assertPosted("n", "-30.00");
        assertPosted("o", "-30.00");
    }

    @Test
    void aForeignSignIsNotBookedInTheUsualCurrency() throws IOException {
        String entry = "2026-01-02 Tea\n    drinks  %s\n    p\n";

        run("p", entry.formatted("2.00") + entry.formatted("$3.00"), "--currency=EUR")
                .refused(1, "$ is no sign of EUR");
        run("p", HEADING + "2026-01-04,Inn,-€5,,\n2026-01-05,Inn,-¥900,,").refused(1, "¥ is no sign of EUR");
        run("p", entry.formatted("2.00") + entry.formatted("€3.00"), "--currency=EUR")
                .done();
        run("p", HEADING + "2026-01-04,Inn,-$5,,").done();
        assertPosted("p", "-10.00");
    }

    /** An MT940 statement with equal debits of 10 EUR. */
    private static String statement(int opening, int debits) {
        return ":20:X\n:25:123\n:60F:C260102EUR" + opening + ",\n"
                + ":61:2601020102D10,NTRFNONREF\n".repeat(debits)
                + ":62F:C260102EUR" + (opening - 10 * debits) + ",\n-\n";
    }

    private void reverse(String account, int index) throws IOException {
        var list = server.client().get("/v1/transfers?consistency=strong&account_id=" + account);
        String transfer = "/transfers/" + index;
        server.client()
                .post(
                        "/v1/transfers/" + list.at(transfer + "/transaction_id") + "/reverse",
                        "{\"from_account\":\"" + list.at(transfer + "/from_account") + "\",\"transaction_id\":\""
                                + account + index + "\"}")
                .expect(200);
    }

    @Test
    void everyRefusedRowIsPrinted() throws IOException {
        server.client().put("/v1/accounts/h", "{\"currency\":\"EUR\"}").expect(201);

        VerbRun run = run("h", HEADING + "2026-01-03,Inn,-20,,\n".repeat(30));

        assertTrue(run.errors().contains("line 31: insufficient-funds"), run::errors);
    }

    @Test
    void rowNumbersAreNoIds() throws IOException {
        run("c", HEADING + "2026-01-03,Inn,-20,,1").done();
        run("c", HEADING + "2026-01-04,Inn,-20,,1").done();

        assertPosted("c", "-40.00");
    }

    @Test
    void equalRowsWithDifferentIdsBothCountAndRowsImportedWithoutIdsAreKnown() throws IOException {
        String heading = "FITID,Date,Amount (EUR)\n";
        String old = heading
                + IntStream.range(0, 1_100)
                        .mapToObj(i -> "F" + i + ",2026-01-03,-1\n")
                        .collect(Collectors.joining());
        run("d", old, "--column=id=").done();

        run("d", old).done();
        run("d", heading + "G1,2026-01-04,-5").done();
        run("d", heading + "G2,2026-01-04,-5").done();
        run("d", heading + "G2,2026-01-04,-5").done();
        assertPosted("d", "-1110.00");
    }

    @Test
    void theDemoBooksABankExportAsTheImportDoes() throws IOException {
        run("e", HEADING + "2026-01-03,Inn,-20,,T2").done();

        VerbRun demo =
                VerbRun.of("demo", "--target=" + server.client().base(), "--account=e", "--json", directory + "/e");
        assertEquals(1, demo.done().json().getInteger("known"));
    }

    @Test
    void theImportAndTheDemoOpenAccountsOfASpreadPrefixAndGiveANewOneAffinity() throws IOException {
        String opening = "{\"currency\":\"EUR\",\"affinity\":%s}";
        server.client().put("/v1/accounts/users:0", opening.formatted(false)).expect(201);

        run("users:1", HEADING + "2026-01-03,Inn,-20,,T2").done();
        Path file = Files.writeString(directory.resolve("demo.csv"), "shops:1,users:2,3.00,EUR,1\n");
        VerbRun.of("demo", "--target=" + server.client().base(), file.toString())
                .done();

        assertPosted("users:1", "-20.00");
        assertPosted("users:2", "3.00");
        server.client()
                .put("/v1/accounts/expenses:new", opening.formatted(true))
                .expect(201);
        server.client().put("/v1/accounts/shops:new", opening.formatted(true)).expect(201);
    }

    private static void assertPosted(String account, String amount) {
        Await.untilAsserted(() -> server.client().get("/v1/accounts/" + account).has("/posted", amount));
    }

    private static VerbRun run(String account, String text, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve(account), text);
        Stream<String> usual =
                Stream.of("import", "--target=" + server.client().base(), "--account=" + account, file.toString());
        return VerbRun.of(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }
}
