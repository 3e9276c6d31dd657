package io.windlass.features.places;

import io.windlass.kernel.record.StoredCode;

/** Whether a business is open at some time. */
enum Opening implements StoredCode {
    OPEN(1),
    CLOSED(2),
    /** The hours or the time zone do not tell. */
    UNKNOWN(3);

    private final int code;

    Opening(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }

    /** The logical or of this and {@code other}. */
    Opening either(Opening other) {
        return this == other ? this : UNKNOWN;
    }
}
