package io.windlass.features.wallet.api;

import io.windlass.features.wallet.api.LegsType.Wanted;
import io.windlass.features.wallet.api.MoneyFlow.LegRoles;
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
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Divides the amount of a group among its transfers and captures, by the largest remainder method. */
final class Split {
    static final Field<String> TOTAL = Field.nullable("amount", Amounts.text(), "30.00");
    static final Field<String> CURRENCY = Field.nullable("currency", WalletFields.CURRENCY.type(), "USD");
    static final Field<String> PERCENT = Field.nullable("percent", Amounts.text(), "2.9");
    static final Field<Boolean> REST = Field.nullable("rest", FieldTypes.flag(), "true");
    static final Field<Boolean> SHARE = Field.nullable("share", FieldTypes.flag(), "true");

    private final int tenant;
    private final long total;
    private final Currency money;
    private final List<Wanted> legs;
    private final boolean hasMarks;

    /** The exact amount of each leg in minor units, and the rounded one. */
    private final BigDecimal[] shares;

    private final long[] units;

    private Split(int tenant, long total, Currency money, List<Wanted> legs) {
        this.tenant = tenant;
        this.total = total;
        this.money = money;
        this.legs = legs;
        this.hasMarks = legs.stream().anyMatch(Wanted::isMarked);
        this.shares = new BigDecimal[legs.size()];
        this.units = new long[legs.size()];
    }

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

    /** The legs with their amounts, without those that get nothing. */
    static Read<List<Wanted>> of(Request request, List<Wanted> legs, LegRoles roles) {
        if (request.find(TOTAL).isEmpty()) {
            if (legs.stream().anyMatch(Wanted::isMarked)) {
                return invalid("amount", "share needs the amount of the group");
            }
            return request.find(CURRENCY).isPresent() || legs.stream().anyMatch(Wanted::isRelative)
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
                        .then(total -> new Split(request.tenant(), total, money, legs).divide(roles)))
                .orElseGet(() ->
                        Read.bad(Amounts.UNKNOWN_CURRENCY, "currency", codes.get(0) + " is not a known currency"));
    }

    private Read<List<Wanted>> divide(LegRoles roles) {
        List<Wanted> paying = new ArrayList<>();
        Map<String, List<Wanted>> passedOn = new TreeMap<>();
        for (Wanted leg : legs.stream().filter(one -> counts(one.op())).toList()) {
            Read<BigDecimal> share = share(leg);
            if (share instanceof Read.Bad<BigDecimal> bad) {
                return new Read.Bad<>(bad.why());
            }
            shares[leg.index()] = ((Read.Good<BigDecimal>) share).value();
            if (roles.isNoShare().test(leg)) {
                passedOn.computeIfAbsent(leg.text(WalletFields.FROM), payer -> new ArrayList<>())
                        .add(leg);
            } else {
                paying.add(leg);
            }
        }
        if (!roles.funding().isEmpty() && sum(roles.funding()).compareTo(BigDecimal.valueOf(total)) != 0) {
            return invalid(
                    "legs",
                    "an account funds the payer of the rest and also pays a third party, so the rest is unclear:"
                            + " give each leg an amount, and the group none");
        }
        for (List<Wanted> ofPayer : passedOn.values()) {
            List<Wanted> capped = ofPayer.stream()
                    .filter(leg -> leg.isRelative() || !leg.isMarked())
                    .toList();
            if (ofPayer.stream().anyMatch(Wanted::isRest) || sum(capped).compareTo(BigDecimal.valueOf(total)) > 0) {
                return invalid(
                        "legs", "only one leg takes the rest, and nobody pays more than the amount of the group");
            }
            // Without marks a payer's legs are rounded together, so that it pays no odd cent twice.
            String payer = ofPayer.get(0).text(WalletFields.FROM);
            List<Wanted> own = paying.stream()
                    .filter(leg -> !hasMarks && leg.text(WalletFields.FROM).equals(payer))
                    .toList();
            round(Stream.concat(own.stream(), ofPayer.stream()).toList());
            own.forEach(leg -> shares[leg.index()] = BigDecimal.valueOf(units[leg.index()]));
        }
        BigDecimal rest = BigDecimal.valueOf(total).subtract(sum(paying));
        List<Wanted> takers = paying.stream().filter(Wanted::isRest).toList();
        if (takers.size() > 1 || rest.signum() < 0 || (takers.isEmpty() && rest.signum() > 0)) {
            return invalid(
                    "legs",
                    "the legs must add up to the amount of the group; one of them may take the rest."
                            + " Money that a receiver passes on does not count");
        }
        takers.forEach(leg -> shares[leg.index()] = rest);
        round(paying);
        return Read.good(divided());
    }

    private Read<BigDecimal> share(Wanted leg) {
        if (leg.isRest()) {
            return Read.good(BigDecimal.ZERO);
        }
        if (leg.isRelative()) {
            return Read.good(new BigDecimal(leg.text(PERCENT)).movePointLeft(2).multiply(BigDecimal.valueOf(total)));
        }
        String field = "legs[" + leg.index() + "].amount";
        String amount = leg.text(WalletFields.AMOUNT);
        return amount.isEmpty()
                ? Read.bad(Amounts.NOT_POSITIVE, field, "a capture needs amount, percent or rest in such a group")
                : Amounts.orZero(field, amount, money).then(minor -> Read.good(BigDecimal.valueOf(minor)));
    }

    private BigDecimal sum(List<Wanted> some) {
        return some.stream().map(leg -> shares[leg.index()]).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /**
     * Rounds down, then gives the units that the sum lacks to the largest fractions. Of equal ones the earlier wins,
     * or with marks the one whose accounts sort first.
     */
    private void round(List<Wanted> some) {
        long missing = sum(some).setScale(0, RoundingMode.HALF_UP).longValue();
        for (Wanted leg : some) {
            units[leg.index()] = shares[leg.index()].longValue();
            missing -= units[leg.index()];
        }
        some.stream()
                .sorted(Comparator.comparing((Wanted leg) ->
                                shares[leg.index()].remainder(BigDecimal.ONE).negate())
                        .thenComparing(leg -> hasMarks ? leg.names().toString() : ""))
                .limit(missing)
                .forEach(leg -> units[leg.index()]++);
    }

    private List<Wanted> divided() {
        List<Wanted> divided = new ArrayList<>();
        for (Wanted leg : legs) {
            if (units[leg.index()] > 0) {
                divided.add(leg.with(WalletFields.AMOUNT, money.format(units[leg.index()]))
                        .with(CURRENCY, money.code()));
            } else if (!counts(leg.op())) {
                divided.add(leg);
            } else if (leg.isFinal()) {
                endHold(leg, divided);
            }
        }
        return divided;
    }

    /** A final capture of nothing still ends its hold: the capture before it becomes final, or else it voids. */
    private void endHold(Wanted empty, List<Wanted> divided) {
        for (int i = divided.size() - 1; i >= 0; i--) {
            Wanted earlier = divided.get(i);
            if (earlier.op() == HoldLeg.Op.CAPTURE && earlier.hold(tenant).equals(empty.hold(tenant))) {
                divided.set(i, earlier.with(WalletFields.FINAL, true));
                return;
            }
        }
        divided.add(new Wanted(empty.index(), HoldLeg.Op.VOID, empty.values()).with(WalletFields.TO, ""));
    }

    private static <T> Read<T> invalid(String field, String detail) {
        return Read.bad(FieldType.INVALID_FIELD, field, detail);
    }
}
