package io.windlass.features.places;

import io.windlass.kernel.record.StoredCode;

/** Whether a business is open at some time. */
enum Opening implements StoredCode {
    @Code(1)
    OPEN,
    @Code(2)
    CLOSED,
    /** The hours or the time zone do not tell. */
    @Code(3)
    UNKNOWN;

    /** The logical or of this and {@code other}. */
    Opening either(Opening other) {
        return this == other ? this : UNKNOWN;
    }
}
