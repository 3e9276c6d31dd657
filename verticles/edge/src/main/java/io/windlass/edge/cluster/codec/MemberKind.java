package io.windlass.edge.cluster.codec;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;

/** The types of a recorded document's members. */
enum MemberKind implements StoredCode {
    TEXT(0),
    NUMBER(1),
    FLAG(2),
    ABSENT(3),
    OBJECT(4),
    LIST(5),
    TEXTS(6),
    /** A string visible only to callers with the scope {@code read}. */
    TEXT_FOR_READERS(7),
    DECIMAL(8),
    DECIMALS(9),
    /** The text of a JSON object; since format 4. */
    MEMBERS(10);

    static final StoredCodes<MemberKind> CODES = StoredCodes.of(MemberKind.class);

    private final int code;

    MemberKind(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }
}
