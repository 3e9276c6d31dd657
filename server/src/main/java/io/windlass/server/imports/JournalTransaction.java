package io.windlass.server.imports;

import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One transaction of a journal, which becomes transfers from its credits to its debits. */
final class JournalTransaction {
    /** The account that balances a currency conversion, as in {@code hledger --infer-equity}. */
    static final String CONVERSION = "equity:conversion";

    private static final Pattern ESCAPES = Pattern.compile("(?:%[0-9a-f]{2})++");

    private final long line;
    private final LocalDate date;
    private final String code;
    private final String description;
    private final List<Posting> postings = new ArrayList<>();

    /** The account without an amount, which takes the remainder. */
    private Optional<String> balancing = Optional.empty();

    private int balancingAt = -1;
    private boolean hasPrice;

    /** {@code assertion} is the balance that the journal states after the posting. */
    private record Posting(String account, WrittenAmount amount, Optional<Assertion> assertion) {}

    /** {@code isInclusive} counts the sub-accounts too. */
    private record Assertion(WrittenAmount balance, boolean isInclusive) {}

    /** The change that the account without an amount gets, by currency. */
    private final Map<String, BigDecimal> rests = new TreeMap<>();

    JournalTransaction(long line, LocalDate date, String code, String description) {
        this.line = line;
        this.date = date;
        this.code = code;
        this.description = description;
    }

    LocalDate date() {
        return date;
    }

    boolean hasPostings() {
        return !postings.isEmpty() || balancing.isPresent();
    }

    /** All amounts that are written in it. */
    Stream<WrittenAmount> amounts() {
        return postings.stream()
                .flatMap(posting -> Stream.concat(
                        Stream.of(posting.amount), posting.assertion.stream().map(Assertion::balance)));
    }

    void add(long number, String text) throws UnclearFileException {
        String[] parts = text.replaceFirst("^[*!]\\s*", "").split("\\s{2,}|\\t", 2);
        String rest = parts.length == 1 ? "" : parts[1];
        if (parts[0].startsWith("(") || rest.startsWith("=")) {
            throw new UnclearFileException(
                    number, "virtual postings and balance assignments are not supported" + Journal.ADVICE);
        }
        String account = decoded(parts[0].replaceAll("^\\[(.*)]$", "$1"));
        if (rest.isEmpty()) {
            if (balancing.isPresent()) {
                throw new UnclearFileException(
                        number, "a second posting has no amount; put two spaces before an amount");
            }
            balancing = Optional.of(account);
            balancingAt = postings.size();
            return;
        }
        hasPrice |= rest.contains("@");
        WrittenAmount amount = WrittenAmount.of(number, rest.split("[=@]", 2)[0]);
        String[] stated = rest.split("==?", 2);
        Optional<Assertion> assertion = stated.length == 1
                ? Optional.empty()
                : Optional.of(new Assertion(
                        WrittenAmount.of(
                                number, stated[1].replaceFirst("^\\*", "").split("@", 2)[0]),
                        stated[1].startsWith("*")));
        postings.add(new Posting(account, amount, assertion));
    }

    /**
     * Adds the postings to {@code balances}, by currency and account, and checks the assertions.
     * Call it after {@link #bookings}, in the order of the dates. Returns the number of assertions.
     */
    int check(
            Map<String, Map<String, BigDecimal>> balances, ToIntFunction<String> marks, Optional<String> usualCurrency)
            throws UnclearFileException {
        int count = 0;
        for (int i = 0; i <= postings.size(); i++) {
            if (i == balancingAt) {
                rests.forEach((currency, rest) -> balances.computeIfAbsent(currency, any -> new HashMap<>())
                        .merge(balancing.orElseThrow(), rest, BigDecimal::add));
            }
            if (i < postings.size()) {
                Posting posting = postings.get(i);
                String currency = posting.amount.currency(usualCurrency);
                balances.computeIfAbsent(currency, any -> new HashMap<>())
                        .merge(posting.account, value(posting.amount, marks), BigDecimal::add);
                if (posting.assertion.isPresent()) {
                    WrittenAmount stated = posting.assertion.get().balance;
                    check(
                            posting,
                            value(stated, marks),
                            balances.getOrDefault(
                                    stated.commodity().isEmpty() ? currency : stated.currency(usualCurrency),
                                    Map.of()));
                    count++;
                }
            }
        }
        return count;
    }

    private static void check(Posting posting, BigDecimal stated, Map<String, BigDecimal> balances)
            throws UnclearFileException {
        BigDecimal found = balances.getOrDefault(posting.account, BigDecimal.ZERO);
        if (posting.assertion.orElseThrow().isInclusive) {
            found = balances.entrySet().stream()
                    .filter(one -> one.getKey().startsWith(posting.account + ":"))
                    .map(Map.Entry::getValue)
                    .reduce(found, BigDecimal::add);
        }
        if (found.compareTo(stated) != 0) {
            throw new UnclearFileException(
                    posting.amount.line(),
                    "the journal asserts a balance of "
                            + stated
                            + " for "
                            + posting.account
                            + ", but its entries give "
                            + found);
        }
    }

    private static BigDecimal value(WrittenAmount amount, ToIntFunction<String> marks) throws UnclearFileException {
        return amount.value((char) marks.applyAsInt(amount.commodity()));
    }

    List<ImportedTransfer> bookings(ToIntFunction<String> marks, Optional<String> usualCurrency)
            throws UnclearFileException {
        Map<String, Map<String, BigDecimal>> sums = new TreeMap<>();
        for (Posting posting : postings) {
            String currency = posting.amount.currency(usualCurrency);
            BigDecimal value = value(posting.amount, marks);
            sums.computeIfAbsent(currency, any -> new LinkedHashMap<>()).merge(posting.account, value, BigDecimal::add);
            rests.merge(currency, value.negate(), BigDecimal::add);
        }
        rests.values().removeIf(rest -> rest.signum() == 0);
        if (!rests.isEmpty()) {
            String account = remainderAccount();
            rests.forEach((currency, rest) -> sums.get(currency).merge(account, rest, BigDecimal::add));
        }
        List<ImportedTransfer> bookings = new ArrayList<>();
        sums.forEach((currency, accounts) -> pair(currency, accounts, bookings));
        return bookings;
    }

    private String remainderAccount() throws UnclearFileException {
        if (balancing.isPresent() && hasPrice) {
            throw new UnclearFileException(line, "an entry with a price needs all its amounts" + Journal.ADVICE);
        }
        boolean isExchange =
                rests.values().stream().map(BigDecimal::signum).distinct().count() == 2;
        if (balancing.isEmpty() && !isExchange) {
            throw new UnclearFileException(line, "the entry does not balance, it lacks " + rests);
        }
        return balancing.orElse(CONVERSION);
    }

    /** Matches payers with payees in their order; the sums add up to zero. */
    private void pair(String currency, Map<String, BigDecimal> sums, List<ImportedTransfer> bookings) {
        ArrayDeque<String> payers = new ArrayDeque<>();
        ArrayDeque<String> payees = new ArrayDeque<>();
        sums.values().removeIf(sum -> sum.signum() == 0);
        sums.forEach((account, sum) -> (sum.signum() < 0 ? payers : payees).add(account));
        while (!payers.isEmpty()) {
            String from = payers.element();
            String to = payees.element();
            BigDecimal amount = sums.get(from).negate().min(sums.get(to));
            bookings.add(new ImportedTransfer(
                    line, date, code, description, from, to, amount, currency, "", Optional.empty()));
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
                .replaceAll(run -> Matcher.quoteReplacement(URLDecoder.decode(run.group(), StandardCharsets.UTF_8)));
    }

    long line() {
        return line;
    }
}
