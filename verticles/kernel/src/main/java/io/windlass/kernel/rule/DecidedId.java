package io.windlass.kernel.rule;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.table.RowType;

/**
 * Maps a command id to the event that holds its outcome.
 *
 * @param scope the namespace of the id, for example the name of an account
 * @param id the id's 128 bits
 * @param sequence where the outcome is logged
 * @param bodyHash hash of the first command without the id
 */
public record DecidedId(Id128 scope, Id128 id, long sequence, long bodyHash) {
    public static final int WORDS = 6;

    private static final int SEQUENCE = 4;

    /** Declares a table of ids. Ids are kept forever, so the oldest are evicted to the archive. */
    public static RowType<DecidedId> rows(String name) {
        return new Layout(name);
    }

    /** Encodes the scope and the id of the row that begins at {@code at}. */
    public static void writeKey(long scopeHigh, long scopeLow, long idHigh, long idLow, long[] words, int at) {
        words[at] = scopeHigh;
        words[at + 1] = scopeLow;
        words[at + 2] = idHigh;
        words[at + 3] = idLow;
    }

    /** Encodes the rest of that row. */
    public static void writeOutcome(long sequence, long bodyHash, long[] words, int at) {
        words[at + SEQUENCE] = sequence;
        words[at + 5] = bodyHash;
    }

    private record Layout(String name) implements RowType<DecidedId> {
        @Override
        public int keyWords() {
            return 4;
        }

        @Override
        public boolean isAppendOnly() {
            return true;
        }

        @Override
        public int words() {
            return WORDS;
        }

        @Override
        public int sequenceWord() {
            return SEQUENCE;
        }

        @Override
        public int timeWord() {
            return 2;
        }

        @Override
        public void write(DecidedId row, long[] words, int at) {
            writeKey(row.scope.high(), row.scope.low(), row.id.high(), row.id.low(), words, at);
            writeOutcome(row.sequence, row.bodyHash, words, at);
        }

        @Override
        public DecidedId read(long[] words, int at) {
            return new DecidedId(
                    new Id128(words[at], words[at + 1]),
                    new Id128(words[at + 2], words[at + 3]),
                    words[at + SEQUENCE],
                    words[at + 5]);
        }
    }
}
