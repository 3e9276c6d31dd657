package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.imports.rows.UnclearFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Journals and bank exports give the right bookings, or a message that names the cause. */
class BookFilesTest {
    @TempDir
    private Path directory;

    @Test
    void banksWriteTheSameTwoPaymentsInManyWays() throws IOException {
        List<String> files = List.of(
                "Date,Amount,Currency\n2026-01-02,1250.00,EUR\n" + "2026-01-13,-3.5,EUR\nTotal,1246.5",
                "\uFEFFKonto;1\r\n\r\nBuchungstag;Betrag (€)\r\n" + "13.01.26;3,50-\r\n2.1.26;1.250,00",
                "Date,Debit,Credit\n01/02/2026,,\"€1,250.00\"\n01/13/2026,€3.50,0.00\n",
                "Datum\tAf Bij\tBedrag (EUR)\n20260102\tBij\t1250\n20260113\tAf\t3,50\n",
                "Date,Amount,State\n2 Jan 2026,€1250,\n" + "13-Jan-26,(€3.50),\n1/1/26,€9,PENDING");
        for (String file : files) {
            assertEquals(
                    List.of(
                            "2026-01-02 income:unknown assets:bank 1250 EUR",
                            "2026-01-13 assets:bank expenses:unknown 3.5 EUR"),
                    read(file),
                    file);
        }
    }

    @Test
    void anEntryBecomesTransfersThatLeaveItsSums() throws IOException {
        String journal = """
                account cash
                    note mine
                2026/1/2 * (7) lunch ; with Bob
                    food  $1,010.50
                    my%20tips  $2 = $2
                    cash
                2026-01-03
                    purse  1.250 KWD @@ $4
                    cash  -$4
                """;
        assertEquals(
                List.of(
                        "2026-01-02 7 lunch cash food 1010.5 USD",
                        "2026-01-02 7 lunch cash my tips 2 USD",
                        "2026-01-03 equity:conversion purse 1.25 KWD",
                        "2026-01-03 cash equity:conversion 4 USD"),
                read(journal));
    }

    @Test
    void anUnclearFileIsRefusedWithItsLineAndTheCure() {
        refused("date,amount\n01/02/2026,€5", "--dates");
        refused("date;amount\n2026-01-02;€1.250", "--decimal");
        refused("date,amount\n2026-01-02,5", "--currency");
        refused("date,amount\n2026-01-02,€5,50", "needs quotes");
        refused("date,amount\n2026-02-30,€5", "is no date");
        refused("\n2026-01-02\n  a  $1\n  b  $-2", "does not balance");
        refused("\ninclude old.journal\n2026-01-02\n  a  $1\n  b", "hledger print");
    }

    @Test
    void anAccentIsTheSameInBothOfItsEncodings() throws IOException {
        String file = "date,amount,payee\n2026-01-02,€-5,Caf";

        assertEquals(read(file + "é"), read(file + "e\u0301"));
    }

    @Test
    void aPostingWithAnotherDateThanItsEntryIsRefused() throws IOException {
        String entry = "2025-05-30 cheque ; date:2025-06-01\n  a  $1  ; ";
        for (String comment : List.of("date:2025-06-01", "cleared, date: 6/1", "[2025/06/01=06/02]")) {
            refused(entry + comment + "\n  b", "transit account");
        }
        assertThrows(UnclearFileException.class, () -> read(entry + "\n  b\n  ; date:2025-06-01"));
        for (String comment : List.of("date:5/30", "date2:6/1", "update:6/1", "[=2025-06-01]", "[7]")) {
            assertEquals(List.of("2025-05-30 cheque b a 1 USD"), read(entry + comment + "\n  b\n; date:6/1"));
        }
    }

    private void refused(String text, String cure) {
        String message =
                assertThrows(UnclearFileException.class, () -> read(text)).getMessage();
        assertTrue(message.startsWith("line 2: ") && message.contains(cure), message);
    }

    private List<String> read(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), text);
        return BookFile.read(file, new BankOptions(), false).orElseThrow().transfers().stream()
                .map(booking -> booking.content().replaceAll("\0+", " "))
                .toList();
    }
}
