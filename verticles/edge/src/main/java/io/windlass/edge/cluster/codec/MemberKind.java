package io.windlass.edge.cluster.codec;

import io.windlass.base.check.Invariant;
import java.util.Arrays;

/** The types of a recorded document's members. */
enum MemberKind {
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

    private static final MemberKind[] ALL = values();

    private final int code;

    MemberKind(int code) {
        this.code = code;
    }

    /** Its number in a recorded document. */
    int code() {
        return code;
    }

    static MemberKind of(int code) {
        return Arrays.stream(ALL)
                .filter(kind -> kind.code == code)
                .findFirst()
                .orElseThrow(() -> new Invariant("a member has the unknown kind " + code));
    }
}
