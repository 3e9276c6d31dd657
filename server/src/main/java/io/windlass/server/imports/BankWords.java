package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.util.regex.Pattern;

/** The words with which banks name the side, the status and the kind of a row. */
final class BankWords {
    private static final Pattern OUT = words(
            "d|dr|db|dbit|debit|débit|debet|s|soll|af|out|outgoing|withdrawal" + "|expense|belastung|ausgang|cargo|-");
    private static final Pattern IN =
            words("c|cr|crdt|credit|crédit|h|haben|bij|in|incoming|deposit|income" + "|gutschrift|eingang|abono|\\+");

    private static final Pattern UNBOOKED =
            words("pending|reverted|declined|denied|rejected|failed|cancell?ed|void(ed)?"
                    + "|expired|blocked|unpaid|incomplete|scheduled|authori[sz]ed"
                    + "|uncaptured"
                    + "|vorgemerkt|umsatz vorgemerkt|abgelehnt|storniert|ausstehend|en"
                    + " attente|refusé|annulé");
    private static final Pattern BOOKED = words("|completed?|cleared|posted|booked|book|settled|success(ful)?"
            + "|succeeded|paid|available|executed|done|ok|processed|approved"
            + "|reconciled|(partially )?refunded|gebucht|umsatz gebucht"
            + "|abgeschlossen|ausgeführt|effectué|terminé|completado|voltooid");
    private static final String MONTH = "jan(uary?)?|feb(ruary?)?|mar(ch)?|märz|apr(il)?|ma[iy]|ju[nl][eiy]?|aug(ust)?"
            + "|sep(t|tember)?|o[ck]t(ober)?|nov(ember)?|de[cz](ember)?";
    private static final String WHEN = "( (as of|as at|at|on|am|vom|per|au))?[-0-9./:"
            + " ]*+((st|nd|rd|th)? ?("
            + MONTH
            + ")[-0-9./, ]*+(st|nd|rd|th)?[0-9, ]*+)?";
    private static final Pattern OPENING = words("((opening|beginning|starting|previous|initial) balance|balance"
            + " (brought forward|forward|b/f)|anfangssaldo|alter (saldo|kontostand)"
            + "|saldovortrag|beginsaldo|solde initial|ancien solde|saldo (inicial"
            + "|anterior))"
            + WHEN);
    private static final Pattern CLOSING = words("((closing|ending|final) balance|balance (carried forward|c/f)"
            + "|endsaldo|schlusssaldo|neuer (saldo|kontostand)|eindsaldo"
            + "|solde final"
            + "|nouveau solde|saldo final)"
            + WHEN);
    private static final Pattern BALANCE = words(
            "((daily|current|account|available|statement) )?(balance|saldo" + "|tagessaldo|kontostand|solde)" + WHEN);

    private BankWords() {}

    private static Pattern words(String alternatives) {
        return Pattern.compile(alternatives, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    static boolean isOut(String cell) {
        return OUT.matcher(cell).matches();
    }

    static boolean isIn(String cell) {
        return IN.matcher(cell).matches();
    }

    static boolean isSide(String cell) {
        return isOut(cell) || isIn(cell);
    }

    static boolean isOpening(String cell) {
        return OPENING.matcher(cell).matches();
    }

    static boolean isClosing(String cell) {
        return CLOSING.matcher(cell).matches();
    }

    /** Whether a cell reads like the name of a balance. A payer may have written it too. */
    static boolean isBalance(String cell) {
        return isOpening(cell) || isClosing(cell) || BALANCE.matcher(cell).matches();
    }

    /** Whether a cell is a status of a row that the bank has not booked. */
    static boolean isUnbooked(String cell) {
        return UNBOOKED.matcher(cell).matches();
    }

    /** Whether the bank has booked a row with this status; an unknown one is refused. */
    static boolean isBooked(long line, String status, BankOptions options) throws UnclearFileException {
        if (options.skips(status)) {
            return false;
        }
        if (options.books(status) || BOOKED.matcher(status).matches()) {
            return true;
        }
        if (isUnbooked(status)) {
            return false;
        }
        throw new UnclearFileException(
                line,
                "the status \""
                        + status
                        + "\" is unknown; use --book or --skip with it, or --column"
                        + " status= if the column is no status");
    }
}
