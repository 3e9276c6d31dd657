package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imported books by value date, against the real hledger. */
@Tag("wallet")
@Tag("full")
class MonthlyBooksIT {
    private static final List<String> OTHERS = List.of("income:sales", "expenses:rent", "expenses:food", "loan");
    private static final String GIRO = "/v1/accounts/giro";

    @TempDir
    private Path directory;

    @Test
    void afterAnImportOfThreeYearsEachMonthClosesAsInHledger() throws IOException {
        Path journal = Files.writeString(directory.resolve("books.journal"), journal());
        List<List<String>> table = monthlyBalances(journal);
        assertEquals(List.of(6, 37), List.of(table.size(), table.get(0).size()), table::toString);
        try (LocalNode node = new LocalNode(directory.resolve("data"), List.of("groups.money.partitions=2"))) {
            Client http = node.client();
            http.put(GIRO, "{\"currency\":\"EUR\",\"overdraft_limit\":\"9999999\"}")
                    .expect(201);
            VerbRun.of("import", "--target=" + http.base(), journal.toString()).done();

            for (int column = 1; column <= 36; column++) {
                YearMonth month = YearMonth.parse(table.get(0).get(column).substring(0, 7));
                for (List<String> row : table.subList(1, table.size())) {
                    check(http, row.get(0), month, row.get(column));
                }
            }
            http.get(GIRO + "/balance?value_date=2021-12-31").has("/posted", "0.00");
            http.get(GIRO + "/balance?value_date=2023-01-01&at_position=1:1").expect(400);
            http.get(GIRO + "/statement?first_value_date=2023-01-02&last_value_date=2023-01-01")
                    .expect(400);
            http.get(GIRO + "/statement?first_value_date=2023-01-02&to=2024-01-01T00:00:00Z")
                    .expect(400);
        }
    }

    private static void check(Client http, String account, YearMonth month, String balance) {
        String path = "/v1/accounts/" + account;
        LocalDate last = month.atEndOfMonth();
        http.get(path + "/balance?value_date=" + last).has("/posted", balance);
        Got statement = http.get(path + "/statement?first_value_date=" + month.atDay(1) + "&last_value_date=" + last);
        int rows = statement.json().get("rows").size();
        statement.has("/closing/balance", balance).has("/rows/" + (rows - 1) + "/balance_after", balance);
        if (path.equals(GIRO)) {
            http.get("/v1/audit/trial-balance?value_date=" + last)
                    .has("/totals/0/posted_customers", balance)
                    .has("/totals/0/in_transit", "0.00");
        }
    }

    /** An entry for each day, which makes giro an account that needs the index. */
    private static String journal() {
        Random random = new Random(1);
        return LocalDate.of(2022, 1, 1)
                .datesUntil(LocalDate.of(2025, 1, 1))
                .map(day -> "%s trade\n    giro  %s EUR\n    %s\n\n"
                        .formatted(
                                day,
                                BigDecimal.valueOf(
                                        (1L + random.nextInt(99_999)) * (day.getDayOfMonth() < 9 ? 3 : -1), 2),
                                OTHERS.get(day.getDayOfYear() % OTHERS.size())))
                .collect(Collectors.joining());
    }

    private static List<List<String>> monthlyBalances(Path journal) throws IOException {
        Process hledger = new ProcessBuilder(
                        "hledger",
                        "-f",
                        journal.toString(),
                        "balance",
                        "--monthly",
                        "--historical",
                        "--no-total",
                        "-O",
                        "csv")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = hledger.inputReader(StandardCharsets.UTF_8)) {
            return output.lines()
                    .map(line -> List.of(line.replaceAll("\"| EUR", "").split(",", -1)))
                    .toList();
        }
    }
}
