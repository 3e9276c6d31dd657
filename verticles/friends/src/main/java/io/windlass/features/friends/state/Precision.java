package io.windlass.features.friends.state;

import io.windlass.kernel.record.StoredCode;

/** The precision with which a friend sees a user's location. */
public enum Precision implements StoredCode {
    /** The location that the user's device reports. */
    EXACT(0),
    /** The centre of a 4.9 km grid cell. */
    COARSE(1),
    /** The location is hidden. */
    OFF(2);

    private final int code;

    Precision(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
