package io.windlass.server.imports;

import com.prowidesoftware.swift.model.field.Field60F;
import com.prowidesoftware.swift.model.field.Field61;
import io.windlass.server.imports.rows.UnclearFileException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads statements of SWIFT's MT940, with or without their envelopes. */
final class Mt940File {
    private static final Pattern FIELD = Pattern.compile(":([0-9]{2}[A-Z]?|NS):(.*)");
    private static final Pattern OPENING = Pattern.compile("(?m)^:60[FM]:[CD]");

    /** German banks divide field 86 into parts: 20 to 29 are the purpose, 32 and 33 the name. */
    private static final Pattern PART = Pattern.compile("\\?([0-9]{2})([^?]*)");

    private final BankStatements statements;
    private final List<BankEntry> entries = new ArrayList<>();
    private Optional<BigDecimal> opening = Optional.empty();
    private String account = "";
    private String currency = "";

    private record Tagged(long line, String tag, StringBuilder value) {}

    private Mt940File(BankOptions options) throws UnclearFileException {
        this.statements = new BankStatements("MT940", options);
    }

    static boolean isOne(String beginning) {
        return OPENING.matcher(beginning).find();
    }

    static Book read(String text, BankOptions options) throws UnclearFileException {
        List<Tagged> fields = new ArrayList<>();
        long number = 0;
        for (String line : text.lines().toList()) {
            number++;
            Matcher field = FIELD.matcher(line);
            if (field.matches()) {
                fields.add(new Tagged(number, field.group(1), new StringBuilder(field.group(2))));
            } else if (!fields.isEmpty() && !line.matches("-?\\s*|-}.*|\\{.*")) {
                fields.get(fields.size() - 1).value.append('\n').append(line);
            }
        }
        Mt940File file = new Mt940File(options);
        for (int i = 0; i < fields.size(); i++) {
            file.take(
                    fields.get(i),
                    i + 1 < fields.size() && fields.get(i + 1).tag.equals("86")
                            ? fields.get(i + 1).value.toString()
                            : "");
        }
        if (file.opening.isPresent()) {
            throw new UnclearFileException("the last statement has no closing balance (field 62); the file is cut off");
        }
        return file.statements.book();
    }

    private void take(Tagged field, String details) throws UnclearFileException {
        String value = field.value.toString().lines().findFirst().orElse("").strip();
        switch (field.tag) {
            case "25" -> account = value;
            case "60F", "60M" -> {
                if (opening.isPresent()) {
                    throw new UnclearFileException(
                            field.line, "the statement before has no closing balance (field 62)");
                }
                opening = Optional.of(balance(value));
                currency = new Field60F(value).getComponent(Field60F.CURRENCY);
            }
            case "61" -> entries.add(entry(field.line, new Field61(value), details));
            case "62F", "62M" -> {
                statements.add(account, opening, entries, Optional.of(balance(value)));
                entries.clear();
                opening = Optional.empty();
            }
            default -> {
                /* No other field moves money. */
            }
        }
    }

    private static BigDecimal balance(String value) throws UnclearFileException {
        BigDecimal amount =
                BankStatements.amount(Objects.toString(new Field60F(value).getComponent(Field60F.AMOUNT), value));
        return value.startsWith("D") ? amount.negate() : amount;
    }

    private BankEntry entry(long line, Field61 field, String details) throws UnclearFileException {
        String mark = Objects.toString(field.getComponent(Field61.DEBITCREDIT_MARK), "");
        if (opening.isEmpty() || !Set.of("C", "D", "RC", "RD").contains(mark)) {
            throw new UnclearFileException(line, "field 61 is no entry of a statement");
        }
        BigDecimal amount = BankStatements.amount(Objects.toString(field.getComponent(Field61.AMOUNT), ""));
        String reference = Objects.toString(field.getComponent(Field61.REFERENCE_FOR_THE_ACCOUNT_OWNER), "")
                .replace("NONREF", "");
        boolean hasParts = details.matches("(?s)[0-9]{3}\\?.*");
        LocalDate date = date(line, field);
        // Many banks number their entries anew each day.
        String id = Objects.toString(field.getComponent(Field61.REFERENCE_OF_THE_ACCOUNT_SERVICING_INSTITUTION), "");
        return new BankEntry(
                line,
                date,
                reference,
                WrittenAmount.isFilled(id) ? date + "/" + id : "",
                hasParts ? parts(details, 20, 29) : details,
                hasParts ? parts(details, 32, 33) : "",
                mark.equals("D") || mark.equals("RC") ? amount.negate() : amount,
                currency);
    }

    /** The day of the booking has no year: it is the one that puts it nearest to the value date. */
    private static LocalDate date(long line, Field61 field) throws UnclearFileException {
        LocalDate value = DateOrder.YMD.read(
                line,
                Objects.toString(field.getComponent(Field61.VALUE_DATE), "").replaceAll("(..)(..)(..)", "$1-$2-$3"));
        String day = Objects.toString(field.getComponent(Field61.ENTRY_DATE), "");
        return IntStream.rangeClosed(-1, 1)
                .mapToObj(years -> DateOrder.YMD.parse((value.getYear() + years) + day))
                .flatMap(Optional::stream)
                .min(Comparator.comparingLong(one -> Math.abs(one.toEpochDay() - value.toEpochDay())))
                .orElse(value);
    }

    private static String parts(String details, int first, int last) {
        return PART.matcher(details.replace("\n", ""))
                .results()
                .filter(part -> Integer.parseInt(part.group(1)) >= first && Integer.parseInt(part.group(1)) <= last)
                .map(part -> part.group(2))
                .collect(Collectors.joining());
    }
}
