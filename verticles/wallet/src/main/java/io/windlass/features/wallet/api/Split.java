package io.windlass.features.wallet.api;

import io.windlass.features.wallet.api.LegsType.Wanted;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides the amount of a group among its transfers and captures, by the largest remainder method. */
final class Split {
    static final Field<String> TOTAL = Field.optional("amount", Amounts.text(), "30.00");
    static final Field<String> CURRENCY = Field.optional("currency", WalletFields.CURRENCY.type(), "USD");
    static final Field<String> PERCENT = Field.optional("percent", Amounts.text(), "2.9");
    static final Field<Boolean> REST = Field.optional("rest", FieldTypes.flag(), "true");

    private Split() {}

    /** Whether such a leg moves money. */
    static boolean counts(HoldLeg.Op op) {
        return op == HoldLeg.Op.TRANSFER || op == HoldLeg.Op.CAPTURE;
    }

    /** Refuses a leg that gives its amount in several ways, and a transfer that gives none. */
    static Read<Wanted> checked(Wanted leg) {
        long ways = Stream.of(WalletFields.AMOUNT, PERCENT)
                        .filter(field -> !leg.text(field).isEmpty())
                        .count()
                + (leg.isRest() ? 1 : 0);
        return ways > 1 || (ways == 0 && leg.op() == HoldLeg.Op.TRANSFER)
                ? invalid("amount", "exactly one of amount, percent and rest is required")
                : Read.good(leg);
    }

    /** The legs with their amounts, without those whose share is nothing. */
    static Read<List<Wanted>> of(Request request, List<Wanted> legs) {
        if (request.find(TOTAL).isEmpty()) {
            return request.find(CURRENCY).isPresent()
                            || legs.stream()
                                    .anyMatch(leg ->
                                            leg.isRest() || !leg.text(PERCENT).isEmpty())
                    ? invalid("amount", "percent, rest and currency need the amount of the group")
                    : Read.good(legs);
        }
        List<String> codes = Stream.concat(
                        request.find(CURRENCY).stream(),
                        legs.stream()
                                .filter(leg -> leg.op() == HoldLeg.Op.TRANSFER)
                                .map(leg -> leg.text(CURRENCY)))
                .distinct()
                .toList();
        if (codes.size() != 1) {
            return invalid("currency", "a group with an amount needs one currency for all its legs");
        }
        return Catalog.of(request)
                .find(codes.get(0))
                .map(money -> Amounts.positive("amount", request.find(TOTAL).orElseThrow(), money)
                        .then(total -> divide(total, money, legs)))
                .orElseGet(() ->
                        Read.bad(Amounts.UNKNOWN_CURRENCY, "currency", codes.get(0) + " is not a known currency"));
    }

    private static Read<List<Wanted>> divide(long total, Currency money, List<Wanted> legs) {
        BigDecimal[] shares = new BigDecimal[legs.size()];
        BigDecimal rest = BigDecimal.valueOf(total);
        for (int i = 0; i < shares.length; i++) {
            Wanted leg = legs.get(i);
            if (!counts(leg.op()) || leg.isRest()) {
                shares[i] = BigDecimal.ZERO;
            } else if (!leg.text(PERCENT).isEmpty()) {
                shares[i] = new BigDecimal(leg.text(PERCENT)).movePointLeft(2).multiply(BigDecimal.valueOf(total));
            } else {
                Read<Long> units = Amounts.positive("legs[" + i + "].amount", leg.text(WalletFields.AMOUNT), money);
                if (units instanceof Read.Bad<Long> bad) {
                    return new Read.Bad<>(bad.why());
                }
                shares[i] = BigDecimal.valueOf(((Read.Good<Long>) units).value());
            }
            rest = rest.subtract(shares[i]);
        }
        List<Wanted> takers = legs.stream().filter(Wanted::isRest).toList();
        if (takers.size() > 1 || rest.signum() < 0 || (takers.isEmpty() && rest.signum() > 0)) {
            return invalid("legs", "the legs must add up to the amount of the group; one of them may take the rest");
        }
        if (!takers.isEmpty()) {
            shares[legs.indexOf(takers.get(0))] = rest;
        }
        long[] units = rounded(shares, total);
        List<Wanted> divided = new ArrayList<>();
        for (int i = 0; i < units.length; i++) {
            Wanted leg = legs.get(i);
            if (units[i] > 0) {
                divided.add(leg.withAmount(money.format(units[i]), money.code()));
            } else if (!counts(leg.op())) {
                divided.add(leg);
            } else if (leg.isFinal()) {
                return invalid("legs", "the share of a final capture is nothing: end the group with a larger one");
            } else if (i + 2 < units.length && Arrays.stream(units).skip(i).anyMatch(share -> share > 0)) {
                // A reversal that names one of the later legs would take the money of another.
                return invalid("legs", "the share of leg " + i + " is nothing: put it last, or leave it out");
            }
        }
        return Read.good(divided);
    }

    /** Rounds down, then gives the missing units to the largest fractions; of equal ones, to the earlier. */
    private static long[] rounded(BigDecimal[] shares, long total) {
        long[] units = Stream.of(shares).mapToLong(BigDecimal::longValue).toArray();
        IntStream.range(0, units.length)
                .boxed()
                .sorted(Comparator.comparing(
                        i -> shares[i].remainder(BigDecimal.ONE).negate()))
                .limit(total - Arrays.stream(units).sum())
                .forEach(i -> units[i]++);
        return units;
    }

    private static <T> Read<T> invalid(String field, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, field, detail);
    }
}
