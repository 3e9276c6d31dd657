package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A fixed-point decimal, held as a count of its smallest unit.
 *
 * @param places the number of decimal places
 * @param min the minimum, in whole units
 * @param max the maximum, in whole units
 * @param isRounded whether further digits are rounded; they are refused otherwise
 * @param code the error code for an invalid value
 */
record DecimalType(int places, long min, long max, boolean isRounded, String code) implements FieldType<Object> {
    private static final int PLACES_MAX = 9;

    static DecimalType of(Property property) {
        int places = property.places();
        Invariant.hold(places > 0 && places <= PLACES_MAX, "a decimal has 1 to 9 places");
        long most = Long.MAX_VALUE / BigDecimal.TEN.pow(places).longValueExact();
        return new DecimalType(
                places,
                Math.max(property.min(), -most),
                property.max() == Property.TYPICAL ? most : Math.min(property.max(), most),
                property.rounded(),
                property.code());
    }

    @Override
    public Read<Object> read(String name, Object raw) {
        if (raw instanceof Long || raw instanceof BigDecimal) {
            BigDecimal number = new BigDecimal(raw.toString());
            BigDecimal kept = number.setScale(places, RoundingMode.HALF_EVEN);
            boolean isExact = isRounded || kept.compareTo(number) == 0;
            if (isExact
                    && number.compareTo(BigDecimal.valueOf(min)) >= 0
                    && number.compareTo(BigDecimal.valueOf(max)) <= 0) {
                return Read.good(kept.unscaledValue().longValueExact());
            }
        }
        return Read.bad(
                code,
                name,
                name + " must be a number from " + min + " to " + max + " with " + digits() + " decimal places");
    }

    private String digits() {
        return isRounded ? "any" : "at most " + places;
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "number");
            out.number("minimum", min);
            out.number("maximum", max);
        };
    }
}
