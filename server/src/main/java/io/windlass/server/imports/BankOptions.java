package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that supply what a bank export or journal may leave unstated. */
public final class BankOptions {
    @Option(
            names = "--account",
            paramLabel = "ID",
            description = "the account that a bank's CSV is about (${DEFAULT-VALUE})")
    String account = "assets:bank";

    @Option(names = "--currency", paramLabel = "CODE", description = "of amounts without one, or with a sign such as $")
    Optional<String> currency = Optional.empty();

    @Option(names = "--decimal", paramLabel = ".|,", description = "if the amounts do not tell what 1.250 means")
    Optional<Character> decimal = Optional.empty();

    @Option(
            names = "--dates",
            paramLabel = "DMY|MDY|YMD",
            description = "if the dates do not tell what 01/02/2026 means")
    Optional<DateOrder> dates = Optional.empty();

    @Option(
            names = "--column",
            paramLabel = "ROLE=NAME",
            description = "the column for a role, by its name or number; ROLE= reads none."
                    + " Roles: date, amount, debit, credit, side, fee, net, balance,"
                    + " status,"
                    + " currency, party, description, reference, id, from, to."
                    + " Name fee if no net amount or balance shows whether that column is charged")
    Map<BankHeading.Column, String> columns = new EnumMap<>(BankHeading.Column.class);

    @Option(
            names = "--flip",
            negatable = true,
            description = "positive amounts are money going out, as on many card statements")
    Boolean flip;

    @Option(
            names = "--minus",
            paramLabel = "REVERSES|IGNORED",
            description = "the meaning of a minus in a debit or a credit")
    Optional<Minus> minus = Optional.empty();

    @Option(
            names = "--charged-fee",
            paramLabel = "POSITIVE|NEGATIVE|INCLUDED",
            description = "the sign of a fee that is charged, or that the amount includes it")
    Optional<ChargedFee> chargedFee = Optional.empty();

    @Option(
            names = "--book",
            paramLabel = "TEXT",
            description = "book the rows with this status, or this text of a balance")
    List<String> booked = new ArrayList<>();

    @Option(
            names = "--skip",
            paramLabel = "TEXT",
            description = "skip the rows with this status, or this text of a balance")
    List<String> skipped = new ArrayList<>();

    @Option(
            names = "--statement",
            paramLabel = "NUMBER",
            description = "the bank's account to read, if camt, MT940 or OFX has several")
    Optional<String> statement = Optional.empty();

    @Option(
            names = "--same-id",
            paramLabel = "KNOWN|NEW",
            description = "whether a row that resembles another one, or has its id, is the same payment;"
                    + " NEW also books reworded rows that the balances show as known")
    Optional<SameId> sameId = Optional.empty();

    @Option(names = "--stop-at-gap", description = "book nothing if the bank's balances do not join earlier statements")
    boolean stopsAtGap;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "of the file's text, if it is not UTF-8, UTF-16 or Windows-1252")
    Optional<Charset> encoding = Optional.empty();

    /** The meanings of a bank's id that comes again. */
    enum SameId {
        KNOWN,
        NEW
    }

    /** The meanings of a minus in an amount whose side is named. */
    enum Minus {
        REVERSES,
        IGNORED
    }

    /** The ways to write a fee. */
    enum ChargedFee {
        POSITIVE,
        NEGATIVE,
        INCLUDED
    }

    /** Stops at a row that may be a known payment, unless {@code --same-id} decides. */
    void requireSameId(ImportedTransfer row, String trouble) throws UnclearFileException {
        if (sameId.isEmpty()) {
            throw new UnclearFileException(
                    row.line(), trouble + "; use --same-id known to skip such rows, or --same-id new to book them");
        }
    }

    boolean booksDoubtful() {
        return sameId.equals(Optional.of(SameId.NEW));
    }

    boolean flips() {
        return Boolean.TRUE.equals(flip);
    }

    boolean books(String text) {
        return booked.stream().anyMatch(text::equalsIgnoreCase);
    }

    boolean skips(String text) {
        return skipped.stream().anyMatch(text::equalsIgnoreCase);
    }
}
