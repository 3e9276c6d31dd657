package io.windlass.base.wire;

import java.nio.charset.StandardCharsets;

/** Signed 64-bit counts of minor units as decimal text with a fixed number of digits. */
public final class Decimals {
    /** A sign, 19 digits and a point. */
    private static final int LENGTH_MAX = 21;

    private Decimals() {}

    /** Text with exactly {@code scale} (0 to 9) digits after the point, none for scale 0. */
    public static String format(long minorUnits, int scale) {
        if (scale == 0) {
            return Long.toString(minorUnits);
        }
        byte[] text = new byte[LENGTH_MAX];
        int at = text.length;
        long rest = minorUnits;
        for (int digits = 0; rest != 0 || digits <= scale; digits++) {
            if (digits == scale) {
                text[--at] = '.';
            }
            text[--at] = (byte) ('0' + Math.abs(rest % 10));
            rest /= 10;
        }
        if (minorUnits < 0) {
            text[--at] = '-';
        }
        return new String(text, at, text.length - at, StandardCharsets.ISO_8859_1);
    }

    /** Like {@link #format}, but without trailing zeros or a trailing point. */
    public static String shortest(long minorUnits, int scale) {
        long units = minorUnits;
        int digits = scale;
        while (digits > 0 && units % 10 == 0) {
            units /= 10;
            digits--;
        }
        return format(units, digits);
    }
}
