package io.windlass.features.friends;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.PlainText;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * Reads a decimal as a fixed-point integer, rounding excess digits.
 *
 * @param places the number of decimal places
 * @param min the minimum, before scaling
 * @param max the maximum, before scaling
 */
record Scaled(int places, int min, int max) implements FieldType<Long> {

    /** Returns a variant that also accepts the number as a string, for query parameters. */
    FieldType<Long> inQuery() {
        return new InQuery(this);
    }

    @Override
    public Read<Long> read(String name, Object raw) {
        if (raw instanceof Number) {
            BigDecimal number = new BigDecimal(raw.toString());
            if (number.compareTo(BigDecimal.valueOf(min)) >= 0 && number.compareTo(BigDecimal.valueOf(max)) <= 0) {
                BigDecimal rounded = number.setScale(places, RoundingMode.HALF_EVEN);
                return Read.good(rounded.unscaledValue().longValueExact());
            }
        }
        return Read.bad(INVALID_FIELD, name, name + " must be a number from " + min + " to " + max);
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "number");
            out.number("minimum", min);
            out.number("maximum", max);
        };
    }

    private record InQuery(Scaled number) implements FieldType<Long> {
        @Override
        public Read<Long> read(String name, Object raw) {
            return number.read(name, PlainText.raw(raw));
        }

        @Override
        public Document schema() {
            return number.schema();
        }
    }
}
