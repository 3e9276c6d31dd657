package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * Renders an event that moved money as a transaction of plain-text accounting, as hledger, ledger
 * and others read it:
 *
 * <pre>
 *   2026-11-22 (1:4) t-1
 *       bank  -25.00 USD
 *       alice  25.00 USD
 * </pre>
 *
 * <p>Money in transit between partitions is booked to a separate account.
 */
public final class JournalEntry {
    /** Cannot collide with a client's account, because {@code %} is escaped in their names. */
    static final String TRANSIT = "%transit";

    private static final String PLAIN = "._@-";
    private static final int DATE_CHARS = 10;

    /** The form of the journal's pages. */
    public static final EventPage.Form FORM = new Entries();

    private JournalEntry() {}

    private record Entries() implements EventPage.Form {
        @Override
        public String list() {
            return "entries";
        }

        @Override
        public IntPredicate skipped() {
            return JournalEntry::isSkipped;
        }

        @Override
        public List<EventRow> rows(LoggedEvents.Logged<Wallets> event, Wallets state) {
            return of(event, state);
        }
    }

    /** Whether events of {@code type} never move money. */
    public static boolean isSkipped(int type) {
        return !Movement.POSTING.contains(type);
    }

    /**
     * The entries of an event, one for each movement, as one row; none if it has moved no money.
     */
    public static List<EventRow> of(LoggedEvents.Logged<Wallets> logged, Wallets state) {
        List<Movement> movements = Movement.posted(logged.event(), state);
        Moment moment = logged.moment();
        String text =
                movements.stream().map(moved -> text(moved, moment, state)).collect(Collectors.joining());
        return movements.isEmpty()
                ? List.of()
                : List.of(new EventRow(Optional.of(movements.get(0).transfer().tenant()), moment, false, out -> {
                    out.text("position", moment.position());
                    out.text("text", text);
                }));
    }

    private static String text(Movement moved, Moment moment, Wallets state) {
        Transfer transfer = moved.transfer();
        Currency currency = state.currency(transfer.currency());
        return head(moment, transfer)
                + posting(moved.debits() ? name(transfer.from().text()) : TRANSIT, -transfer.amount(), currency)
                + posting(moved.credits() ? name(transfer.to().text()) : TRANSIT, transfer.amount(), currency)
                + "\n";
    }

    /** The first line. An entry with a value date has the time of its booking as a tag. */
    private static String head(Moment moment, Transfer transfer) {
        String booked = Timestamps.format(moment.timeNanos());
        Optional<LocalDate> valueDate = transfer.note().valueDate();
        String description = transfer.note()
                .description()
                .replaceAll("[\\p{Cc}\\p{Z};]+", " ")
                .strip();
        return valueDate.map(LocalDate::toString).orElse(booked.substring(0, DATE_CHARS))
                + " ("
                + moment.position()
                + ") "
                + name(transfer.id().words())
                + (description.isEmpty() ? "" : " | " + description)
                + (valueDate.isEmpty() ? "" : "  ; booked:" + booked)
                + "\n";
    }

    private static String posting(String account, long amount, Currency currency) {
        return "    " + account + "  " + currency.format(amount) + " " + commodity(currency.code()) + "\n";
    }

    /** A commodity with digits has to be quoted. */
    private static String commodity(String code) {
        return code.chars().allMatch(Character::isLetter) ? code : '"' + code + '"';
    }

    /**
     * Escapes an id as a journal account name. Letters, digits and {@code ._@-} are kept, as is a
     * colon between two of them, which denotes a sub-account. Everything else is percent-encoded.
     */
    static String name(String id) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < id.length(); i += Character.charCount(id.codePointAt(i))) {
            int point = id.codePointAt(i);
            boolean isInner = i > 0 && i < id.length() - 1 && id.charAt(i - 1) != ':';
            if (isPlain(point) || (point == ':' && isInner && isPlain(id.codePointAt(i + 1)))) {
                name.appendCodePoint(point);
            } else {
                for (byte one : Character.toString(point).getBytes(StandardCharsets.UTF_8)) {
                    name.append('%')
                            .append(Character.forDigit(one >> 4 & 0xF, 16))
                            .append(Character.forDigit(one & 0xF, 16));
                }
            }
        }
        return name.toString();
    }

    private static boolean isPlain(int point) {
        return Character.isLetterOrDigit(point) || PLAIN.indexOf(point) >= 0;
    }
}
