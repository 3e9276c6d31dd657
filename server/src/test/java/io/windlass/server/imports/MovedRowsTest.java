package io.windlass.server.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MovedRowsTest {
    @Test
    void aRegularPurchaseThatTheBankListsLateIsNew() {
        List<ImportedTransfer> known = List.of(row(6, "Inn"), row(10, "Bus"));

        assertEquals(List.of(), moved(row(9, "Inn"), known, row(5, "Inn")));
    }

    @Test
    void aSinglePurchaseMayHaveMovedIntoTheFile() {
        List<ImportedTransfer> known = List.of(row(6, "Baker"), row(10, "Bus"));

        assertEquals(List.of(row(5, "Inn")), moved(row(9, "Inn"), known, row(5, "Inn")));
    }

    @Test
    void aRegularPurchaseMayHaveMovedWithinTheFile() {
        List<ImportedTransfer> known = List.of(row(4, "Inn"), row(6, "Inn"), row(10, "Bus"));

        assertEquals(List.of(row(5, "Inn")), moved(row(9, "Inn"), known, row(5, "Inn")));
    }

    private static List<ImportedTransfer> moved(
            ImportedTransfer row, List<ImportedTransfer> known, ImportedTransfer lacking) {
        List<ImportedTransfer> file = Stream.concat(known.stream(), Stream.of(row))
                .sorted(Comparator.comparing(ImportedTransfer::date))
                .toList();
        MovedRows search = new MovedRows("giro", file, known, List.of(lacking));
        return search.among(List.of(row)).stream().map(Resemblance::old).toList();
    }

    private static ImportedTransfer row(int day, String payee) {
        return new ImportedTransfer(
                day,
                LocalDate.of(2026, 3, day),
                "",
                "",
                "giro",
                "expenses:" + payee,
                BigDecimal.TEN,
                "EUR",
                "",
                Optional.empty());
    }
}
