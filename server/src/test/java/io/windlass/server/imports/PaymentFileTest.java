package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Reads the same two payments in the formats that people and programs produce. */
class PaymentFileTest {

    private static final List<String> BOTH = List.of("bank>alice 1250.00 EUR p-1", "alice>café 24.99 EUR p-2");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("forms")
    void theSamePaymentsAreReadInEveryForm(String text) throws IOException {
        assertEquals(BOTH, read(text, StandardCharsets.UTF_8));
    }

    private static Stream<String> forms() {
        String usual = """
                from,to,amount,currency,id
                bank,alice,1250.00,EUR,p-1
                alice,café,24.99,EUR,p-2
                """;
        String withoutHeading = usual.substring(usual.indexOf('\n') + 1);
        String quoted = """
                "From","To","Amount","Currency","Id"
                "bank","alice","1250.00","EUR","p-1"

                "alice","café","24.99","EUR","p-2"
                """;
        String otherColumns = """
                Reference;Payee;Payer;Note;Value date;Amount;Currency
                p-1;alice;bank;hello;03.11.2026;1.250,00;EUR
                p-2;café;alice;;04.11.2026;24,99;EUR
                """;
        String ofASpreadsheet = """
                sep=;
                TO ; FROM ; Transaction-ID ; ccy ; amount
                alice;bank;p-1;eur;1 250,00 €
                café;alice;p-2;€;24,99 €;;;
                """;
        String withTabs = """
                from\tto\tamount\tcurrency\tid
                bank\talice\t1'250.00\tEUR\tp-1
                alice\tcafé\tEUR 24.99\tEUR\tp-2
                """;
        String withTitleAndTotal = """
                Payments of November 2026,,,,

                from,to,amount,currency,id
                bank,alice,"1,250.00",EUR,p-1
                from,to,amount,currency,id
                alice,café,24.99,EUR,p-2
                Total,,"1,274.99",EUR,
                """;
        return Stream.of(
                usual,
                withoutHeading,
                quoted,
                quoted.replace("\n", "\r\n"),
                usual.replace('\n', '\r'),
                usual.replace(',', '|'),
                otherColumns,
                ofASpreadsheet,
                withTabs,
                withTitleAndTotal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theEncodingIsRecognisedWithAndWithoutItsMark(String name) throws IOException {
        String text = "from,to,amount,currency,id\nbank,alice,1250.00,EUR,p-1\nalice,café,24.99,EUR,p-2";
        Charset charset = Charset.forName(name);
        assertEquals(BOTH, read(text, charset));
        assertEquals(BOTH, read("\uFEFF" + text, charset));
    }

    @Test
    void aFileWithoutPaymentsIsRefused() {
        assertEquals("the file is empty", refusal("", StandardCharsets.UTF_8));
        assertEquals("the file has nothing to book", refusal("from,to,amount,currency,id\n", StandardCharsets.UTF_8));
    }

    @Test
    void anAmountThatMayBeTwoThingsIsRefusedWithItsLine() throws IOException {
        String text = "from;to;amount;currency;id\nbank;alice;1.250;EUR;p-1";
        String message = refusal(text, StandardCharsets.UTF_8);
        assertTrue(message.startsWith("line 2: the amount 1.250 may be thousands"), message);
        List<String> thousands = List.of("bank>alice 1250 EUR p-1");
        assertEquals(thousands, read(text, StandardCharsets.UTF_8, "--decimal=,"));
    }

    @Test
    void aCurrencyWithThreeDecimalsTellsWhatThePointMeans() throws IOException {
        assertEquals(List.of("bank>alice 1.250 KWD p-1"), read("bank,alice,1.250,KWD,p-1", StandardCharsets.UTF_8));
    }

    @Test
    void twoDecimalMarksInOneFileAreRefused() throws IOException {
        String text = "bank;alice;12,50;EUR;p-1\nbank;alice;12.50;EUR;p-2";
        String message = refusal(text, StandardCharsets.UTF_8);
        assertTrue(message.startsWith("lines 2 and 1 have different decimal marks"), message);
        assertTrue(
                refusal(text, StandardCharsets.UTF_8, "--decimal=.").startsWith("line 1: the decimal mark is not ."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "from,to,amount,id\nbank,alice,12.50,p-1",
                "Von,An,Betrag,Waehrung,Kennung\nbank,alice,12.50,EUR,p-1",
                "from,payer,to,amount,currency,id\nbank,bank,alice,12.50,EUR,p-1"
            })
    void aHeadingThatDoesNotNameEachColumnOnceIsRefused(String text) throws IOException {
        String message = refusal(text, StandardCharsets.UTF_8);

        assertTrue(message.contains("name the columns from,to,amount,currency,id"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,\"b", "a,b,12,50,EUR,p", "a,b,1e5,EUR,p", "a,b,-1,EUR,p", "a,b,1,EUR", "a,b,,EUR,p"})
    void aRowThatCannotBeReadIsRefusedWithItsLine(String row) {
        String message = refusal("from,to,amount,currency,id\n" + row, StandardCharsets.UTF_8);
        assertTrue(message.startsWith("line 2: "), message);
    }

    @Test
    void aQuotedNameMayHoldALineBreakAndTheSeparator() throws IOException {
        assertEquals(
                List.of("bank>shop, Main\nStreet 1 12.50 EUR p-1"),
                read("bank,\"shop, Main\nStreet 1\",12.50,EUR,p-1", StandardCharsets.UTF_8));
    }

    private String refusal(String text, Charset charset, String... arguments) {
        return assertThrows(UnclearFileException.class, () -> read(text, charset, arguments))
                .getMessage();
    }

    private List<String> read(String text, Charset charset, String... arguments) throws IOException {
        Path file = Files.write(directory.resolve("payments.csv"), text.getBytes(charset));
        BankOptions options = CommandLine.populateCommand(new BankOptions(), arguments);
        return BookFile.read(file, options, true).orElseThrow().transfers().stream()
                .map(one ->
                        "%s>%s %s %s %s".formatted(one.from(), one.to(), one.amount(), one.currency(), one.reference()))
                .toList();
    }
}
