package io.windlass.server.imports;

import io.windlass.server.imports.payments.DecimalMark;
import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One transaction of a journal, which becomes transfers from its credits to its debits. */
final class JournalTransaction {
    /** The account that balances a currency conversion, as in {@code hledger --infer-equity}. */
    private static final String CONVERSION = "equity:conversion";

    private static final Pattern ESCAPES = Pattern.compile("(?:%[0-9a-f]{2})++");

    private final long line;
    private final LocalDate date;
    private final String code;
    private final String description;
    private final List<Posting> postings = new ArrayList<>();

    /** The account without an amount, which takes the remainder. */
    private Optional<String> balancing = Optional.empty();

    private boolean hasPrice;

    private record Posting(String account, WrittenAmount amount) {}

    JournalTransaction(long line, LocalDate date, String code, String description) {
        this.line = line;
        this.date = date;
        this.code = code;
        this.description = description;
    }

    /** Adds a posting. A balance assertion after its amount is not checked. */
    void add(long number, String text, DecimalMark mark) throws UnclearFileException {
        String[] parts = text.replaceFirst("^[*!]\\s*", "").split("\\s{2,}|\\t", 2);
        String rest = parts.length == 1 ? "" : parts[1];
        if (parts[0].startsWith("(") || rest.startsWith("=")) {
            throw new UnclearFileException(
                    number,
                    "virtual postings and balance assignments are not supported" + Journal.ADVICE);
        }
        String account = decoded(parts[0].replaceAll("^\\[(.*)]$", "$1"));
        if (rest.isEmpty()) {
            if (balancing.isPresent()) {
                throw new UnclearFileException(
                        number, "a second posting has no amount; put two spaces before an amount");
            }
            balancing = Optional.of(account);
            return;
        }
        hasPrice |= rest.contains("@");
        WrittenAmount amount = WrittenAmount.of(number, rest.split("[=@]", 2)[0]);
        // In a journal 1.250 is a fraction, unless other amounts show that the mark is a comma.
        if (!amount.digits().matches("[0-9]+[.][0-9]{3}")) {
            amount.teach(mark, "");
        }
        postings.add(new Posting(account, amount));
    }

    List<ImportedTransfer> bookings(char decimal, Optional<String> usualCurrency)
            throws UnclearFileException {
        Map<String, Map<String, BigDecimal>> sums = new TreeMap<>();
        Map<String, BigDecimal> rests = new TreeMap<>();
        for (Posting posting : postings) {
            String currency = posting.amount.currency(usualCurrency);
            BigDecimal value = posting.amount.value(decimal);
            sums.computeIfAbsent(currency, any -> new LinkedHashMap<>())
                    .merge(posting.account, value, BigDecimal::add);
            rests.merge(currency, value.negate(), BigDecimal::add);
        }
        rests.values().removeIf(rest -> rest.signum() == 0);
        if (!rests.isEmpty()) {
            String account = remainderAccount(rests);
            rests.forEach(
                    (currency, rest) -> sums.get(currency).merge(account, rest, BigDecimal::add));
        }
        List<ImportedTransfer> bookings = new ArrayList<>();
        sums.forEach((currency, accounts) -> pair(currency, accounts, bookings));
        return bookings;
    }

    private String remainderAccount(Map<String, BigDecimal> rests) throws UnclearFileException {
        if (balancing.isPresent() && hasPrice) {
            throw new UnclearFileException(
                    line, "an entry with a price needs all its amounts" + Journal.ADVICE);
        }
        boolean isExchange =
                rests.values().stream().map(BigDecimal::signum).distinct().count() == 2;
        if (balancing.isEmpty() && !isExchange) {
            throw new UnclearFileException(line, "the entry does not balance, it lacks " + rests);
        }
        return balancing.orElse(CONVERSION);
    }

    /** Matches payers with payees in their order; the sums add up to zero. */
    private void pair(
            String currency, Map<String, BigDecimal> sums, List<ImportedTransfer> bookings) {
        ArrayDeque<String> payers = new ArrayDeque<>();
        ArrayDeque<String> payees = new ArrayDeque<>();
        sums.values().removeIf(sum -> sum.signum() == 0);
        sums.forEach((account, sum) -> (sum.signum() < 0 ? payers : payees).add(account));
        while (!payers.isEmpty()) {
            String from = payers.element();
            String to = payees.element();
            BigDecimal amount = sums.get(from).negate().min(sums.get(to));
            bookings.add(
                    new ImportedTransfer(
                            line, date, code, description, from, to, amount, currency));
            if (sums.merge(from, amount, BigDecimal::add).signum() == 0) {
                payers.remove();
            }
            if (sums.merge(to, amount, BigDecimal::subtract).signum() == 0) {
                payees.remove();
            }
        }
    }

    /** Undoes the percent-encoding of a node's own journal. */
    private static String decoded(String name) {
        return ESCAPES.matcher(name)
                .replaceAll(
                        run ->
                                Matcher.quoteReplacement(
                                        URLDecoder.decode(run.group(), StandardCharsets.UTF_8)));
    }
}
