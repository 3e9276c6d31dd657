package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.ledger.Currency;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.CreditDecided;
import io.windlass.features.wallet.saga.TransferEnded;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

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
    private static final String TRANSIT = "%transit";

    private static final String PLAIN = "._@-";
    private static final int DATE_CHARS = 10;

    private static final Set<Integer> MOVING =
            EventTypes.numbers(
                    "Transferred",
                    "TransferEnded",
                    "CreditDecided",
                    "TransferNoted",
                    "HoldCaptured",
                    "BranchPaid",
                    "GroupMoved",
                    "GroupHeard",
                    "BranchEnded",
                    "HoldGroupMoved",
                    "PartEnded");

    private JournalEntry() {}

    /** Whether events of {@code type} never move money. */
    public static boolean isSkipped(int type) {
        return !MOVING.contains(type);
    }

    /** The entry of an event; empty if it has moved no money. */
    public static Optional<EventRow> of(LoggedEvents.Logged<Wallets> logged, Wallets state) {
        Event<Wallets> event = logged.event();
        if (event instanceof PostingEvent posted) {
            return of(logged, posted, Movement.of(event, state), state);
        }
        Optional<Transfer> moved = moved(event, state);
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        Transfer transfer = moved.get();
        Currency currency = state.currency(transfer.currency());
        Map<String, Long> postings = new LinkedHashMap<>();
        boolean isWhole = event instanceof Transferred;
        boolean isCredit = event instanceof CreditDecided;
        postings.put(isCredit ? TRANSIT : name(transfer.from().text()), -transfer.amount());
        postings.put(isWhole || isCredit ? name(transfer.to().text()) : TRANSIT, transfer.amount());
        String text =
                text(
                        head(logged.moment(), transfer.id().words(), transfer.note()),
                        postings,
                        currency);
        return Optional.of(row(logged.moment(), transfer.tenant(), text));
    }

    private static EventRow row(Moment moment, int tenant, String text) {
        return new EventRow(
                Optional.of(tenant),
                moment,
                cut ->
                        out -> {
                            out.text("position", moment.position());
                            out.text("text", text);
                        });
    }

    /** The entries of an event with several movements, one for each currency. */
    private static Optional<EventRow> of(
            LoggedEvents.Logged<Wallets> logged,
            PostingEvent event,
            List<Movement> movements,
            Wallets state) {
        SortedMap<Integer, Map<String, Long>> byCurrency = new TreeMap<>();
        for (Movement one : movements) {
            Map<String, Long> sums =
                    byCurrency.computeIfAbsent(one.currency(), any -> new LinkedHashMap<>());
            sums.merge(name(one.account()), one.amount(), Long::sum);
            sums.merge(TRANSIT, -one.amount(), Long::sum);
        }
        Note note =
                event instanceof TransferNoted noted ? noted.cause().transfer().note() : Note.NONE;
        StringBuilder text = new StringBuilder();
        byCurrency.forEach(
                (currency, sums) -> {
                    sums.remove(TRANSIT, 0L);
                    String id = movements.get(0).id().words();
                    text.append(
                            text(head(logged.moment(), id, note), sums, state.currency(currency)));
                });
        return movements.isEmpty() || event.postings().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        row(
                                logged.moment(),
                                state.account(event.postings().get(0).handle()).profile().tenant(),
                                text.toString()));
    }

    private static Optional<Transfer> moved(Event<Wallets> event, Wallets state) {
        if (event instanceof Transferred transferred) {
            return Optional.of(transferred.transfer(state));
        }
        if (event instanceof TransferEnded ended && ended.cause().rejection().isEmpty()) {
            return Optional.of(ended.transfer());
        }
        return event instanceof CreditDecided credit && credit.to().isPresent()
                ? Optional.of(credit.cause().transfer())
                : Optional.empty();
    }

    /** The first line. An imported transfer has the date and the description of its file. */
    private static String head(Moment moment, String id, Note note) {
        String title = " (" + moment.position() + ") " + name(id);
        String date = note.metadata().texts().getOrDefault("date", "");
        if (!isDate(date)) {
            return Timestamps.format(moment.timeNanos()).substring(0, DATE_CHARS) + title;
        }
        String description = note.description().replaceAll("[\\p{Cc}\\p{Z};]+", " ").strip();
        return date + title + (description.isEmpty() ? "" : " | " + description);
    }

    private static boolean isDate(String text) {
        try {
            return text.length() == DATE_CHARS && LocalDate.parse(text).getYear() > 0;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static String text(String head, Map<String, Long> postings, Currency currency) {
        StringBuilder text = new StringBuilder(head).append('\n');
        postings.forEach(
                (account, amount) ->
                        text.append("    ")
                                .append(account)
                                .append("  ")
                                .append(currency.format(amount))
                                .append(' ')
                                .append(commodity(currency.code()))
                                .append('\n'));
        return text.append('\n').toString();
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
