package io.windlass.edge.cluster.codec;

/**
 * The first byte of a relayed value, which its content follows. Nothing stores these bytes. Little-endian.
 * The kinds 16 and 18 are retired.
 *
 * <pre>
 * NUMBERED   the number of a {@link RelayedType} u16 | count u8 | that many components of a record, as values
 * PART       the name of one of the {@link NodeParts}
 * DOCUMENT   a document without a number; it arrives as a {@link RecordedDocument}, as does that of any ANSWER
 * </pre>
 */
final class ValueKind {
    static final int NULL = 0;
    static final int PART = 1;
    static final int TEXT = 2;
    static final int LONG = 3;
    static final int INT = 4;
    static final int FLAG = 5;
    static final int DOUBLE = 6;
    static final int BIG_INTEGER = 7;
    static final int BIG_DECIMAL = 8;
    static final int DATE = 9;
    static final int BYTES = 10;
    static final int OPTIONAL = 11;
    static final int LIST = 12;
    static final int SET = 13;
    static final int SORTED_MAP = 14;
    static final int MAP = 15;
    static final int ANSWER = 17;
    static final int DOCUMENT = 19;
    static final int NUMBERED = 20;

    private ValueKind() {}
}
