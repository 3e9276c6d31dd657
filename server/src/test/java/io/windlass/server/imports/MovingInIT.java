package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of transfers, imported into a node with four partitions. */
@Tag("wallet")
class MovingInIT {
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
    void onlyAccountsThatGoBelowZeroAreExternal() throws IOException {
        VerbRun run =
                run("2026-01-05,a-bank,ann,50\n2026-02-15,ann,a-shop,20\n").done();

        assertEquals("opened as external: a-bank\nopened as customer: ann, a-shop\n", run.errors());
        account("ann").has("/kind", "customer").has("/available", "30.00");
    }

    @Test
    void aLaterFileMayOverdrawAnImportedCustomerWhoThenHasNoCredit() throws IOException {
        run("2026-01-05,b-bank,ben,50\n").done();
        server.client()
                .post("/v1/accounts/ben/limit", "{\"overdraft_limit\":\"5\"}")
                .expect(200);

        run("2026-02-01,ben,b-shop,80\n2026-02-02,b-bank,ben,10\n").done();

        account("ben").has("/posted", "-20.00").has("/overdraft_limit", "5.00").has("/kind", "customer");
        assertEquals(
                "{\"opened_by\":\"import\"}",
                account("ben").json().get("metadata").toString());
    }

    @Test
    void aCustomerIsOverdrawnWithinItsPartitionToo() throws IOException {
        run("2026-01-05,c:bank,c:cleo,50\n").done();
        run("2026-02-01,c:cleo,c:shop,80\n").done();

        account("c:cleo").has("/posted", "-30.00").has("/overdraft_limit", "0.00");
    }

    @Test
    void aCustomerThatNoImportHasOpenedIsNotOverdrawn() throws IOException {
        server.client().put("/v1/accounts/dan", "{\"currency\":\"USD\"}").expect(201);

        run("2026-01-05,dan,d-shop,50\n").refused(1, "refused");
    }

    @Test
    void withNamedExternalsNoOtherAccountGoesBelowZero() throws IOException {
        String rows = "2026-01-05,e-bank,eve,50\n2026-01-06,eve,e-card,60\n";

        run(rows, "--external=e-bank,e-card").refused(1, "line 3: the row takes eve below zero");
        account("e-bank").expect(404);
        run(rows.replace("60", "40"), "--external=e-bank,e-card").done();
        run("2026-02-01,eve,e-card,11\n", "--external=e-bank").refused(1, "refused");

        account("eve").has("/kind", "customer").has("/posted", "10.00");
        account("e-card").has("/kind", "external");
    }

    @Test
    void allNewAccountsCanBeExternal() throws IOException {
        run("2026-01-05,f-bank,fay,50\n", "--external=all").done();

        account("fay").has("/kind", "external");
    }

    @Test
    void anAccountThatWasOnlyBrieflyNegativeCanBeMadeACustomer() throws IOException {
        run("2026-01-05,gus,g-shop,20\n2026-01-05,g-bank,gus,50\n").done();

        server.client().post("/v1/accounts/gus/make-customer", "{}").expect(200).has("/kind", "customer");

        String events = server.client()
                .get("/v1/events?consistency=strong&account_id=gus&types=account.*")
                .toString();
        assertTrue(events.matches("(?s).*account.opened.*external.*account.limit_changed.*customer.*"), events);
    }

    @Test
    void aGuessIsUndoneWithoutChangingAClosedMonth() throws IOException {
        run("2026-01-05,ivy,i-shop,1\n").done();
        server.client().put("/v1/accounts/i-bank", Bodies.account("external")).expect(201);
        String time = server.client()
                .post("/v1/transfers", Bodies.transfer("i-bank", "ivy", "30.00", "i-2"))
                .expect(200)
                .at("/time");
        String report = "/v1/audit/trial-balance?at_time=" + time;
        String closed = server.client().get(report).expect(200).body();

        server.client().post("/v1/accounts/ivy/make-customer", "{}").expect(200);
        assertEquals(closed, server.client().get(report).body());
    }

    @Test
    void aStripedAccountCannotBeMadeACustomer() {
        server.client()
                .put("/v1/accounts/h-bank", "{\"currency\":\"USD\",\"kind\":\"external\"}")
                .expect(201);

        server.client()
                .post("/v1/accounts/h-bank/make-customer", "{}")
                .expect(409)
                .has("/reason", "the account is striped: open a customer account, and move the balance there");
    }

    private static Got account(String id) {
        return server.client().get("/v1/accounts/" + id + "?consistency=strong");
    }

    private static VerbRun run(String rows, String... options) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "", ".csv"), "date,from,to,amount\n" + rows);
        Stream<String> usual =
                Stream.of("import", "--target=" + server.client().base(), "--currency=USD", file.toString());
        return VerbRun.of(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
    }
}
