package io.windlass.features.payment.reconciliation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.field.Read;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettlementFileTest {
    private static final Denomination DOLLAR = new Denomination(1, "USD", 2);
    private static final String EXCEL = """
            Abrechnung für März;;

            Payment ID;Betrag;Currency
            p-1;1.030,00;usd
            "p;2";-7,5;USD
            ;1.022,50;
            """.replace("\n", "\r\n");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16", "windows-1252"})
    void aFileIsReadAsSpreadsheetsSaveIt(String charset) {

        assertEquals(
                List.of("charge p-1 1.030,00 USD", "refund p;2 -7,5 USD"),
                lines(EXCEL.getBytes(Charset.forName(charset)), 1 << 20).stream()
                        .map(line -> line.kind().word()
                                + " "
                                + line.reference()
                                + " "
                                + line.amount().text()
                                + " "
                                + line.currency())
                        .toList());
    }

    @Test
    void theSandboxMakesEveryMistakeWhenItIsAsked() {
        List<SettlementItem> entries = Stream.of("p-1", "p-2", "p-3", "p-4")
                .map(id -> SettlementItem.of(0, SettlementItem.Kind.CHARGE, id, DOLLAR, 3_000, 0))
                .toList();
        String file = SandboxFile.wrong(entries);
        assertEquals(
                List.of(
                        "p-1 60.00 false",
                        "p-2 30.00 false",
                        "p-2 30.00 false",
                        "p-3 30.00 true",
                        "unknown-1 30.00 false"),
                lines(file.getBytes(StandardCharsets.UTF_8), 1 << 20).stream()
                        .map(one -> one.reference()
                                + " "
                                + one.amount().text()
                                + " "
                                + (one.verdict() == SettlementColumns.Verdict.FAILED))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "30.00      | 2 | 3000",
                "30,5       | 2 | 3050",
                "1.234,56   | 2 | 123456",
                "1,234.56   | 2 | 123456",
                "1,234      | 2 | 123400",
                "1 234 567  | 2 | 123456700",
                "(10.00)    | 2 | 1000",
                "$30        | 2 | 3000",
                "1234       | 0 | 1234",
                "1.234      | 3 | 1234",
                "1.2345     | 2 | ",
                "none       | 2 | ",
                "100.000 | 2 | ",
                "1,2,3 | 2 | ",
                "Fr. 30.00  | 2 | 3000",
                "Rs.30      | 2 | 3000",
                "30,00 kr.  | 2 | 3000",
                "30.00 kr.  | 2 | 3000",
                "-.50       | 2 | 50",
                "'#DIV/0!'  | 2 | ",
                "Err:502    | 2 | ",
            })
    void amountsAreReadWithEitherMark(String amount, int scale, Long units) {
        assertEquals(
                Optional.ofNullable(units),
                SettledAmount.of(amount)
                        .map(one -> one.units(scale, Optional.empty()) instanceof Read.Good<Long> good
                                ? good.value()
                                : null));
    }

    @Test
    void rowsAreNumberedAsInASpreadsheetAndStrayQuotesAreText() {
        String text =
                "reference,amount,note\n\np-1,1.00,\"a\n\n\n\n\n\n\nb\"\n\"p\"-2,2.00,5\"" + " disk\np-3,3.00,\"shut\"";

        assertEquals(
                List.of("3 p-1 1.00", "4 p-2 2.00", "5 p-3 3.00"),
                lines(text.getBytes(StandardCharsets.UTF_8), 1 << 20).stream()
                        .map(one -> one.row() + " " + one.reference() + " "
                                + one.amount().text())
                        .toList());
    }

    @Test
    void partsMayEndAnywhere() {
        String text = "reference;amount;note\r\n" + "pä;1,50;\"a \"\"b\"\"\r\nc\"\r\n\r\n".repeat(40);
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
            byte[] bytes = text.getBytes(charset);
            assertEquals(40, lines(bytes, bytes.length).size());
            for (int size = 61; size < 90; size++) {
                assertEquals(lines(bytes, bytes.length), lines(bytes, size));
            }
        }
    }

    private static List<SettlementColumns.Line> lines(byte[] bytes, int partBytes) {
        SettlementFile file = new SettlementFile(new FileOptions(Map.of()));
        List<SettlementColumns.Line> lines = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += partBytes) {
            int end = Math.min(bytes.length, at + partBytes);
            lines.addAll(((Read.Good<List<SettlementColumns.Line>>)
                            file.read(Arrays.copyOfRange(bytes, at, end), end == bytes.length))
                    .value());
        }
        return lines;
    }
}
