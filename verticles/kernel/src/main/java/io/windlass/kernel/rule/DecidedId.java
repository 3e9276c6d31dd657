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

    /** The words of a row. The scope and the id have two each, the high one first. */
    public static final int SCOPE = 0;

    public static final int ID = 2;
    public static final int SEQUENCE = 4;
    public static final int BODY_HASH = 5;

    /** Declares a table of ids. Ids are kept forever, so the oldest are evicted to the archive. */
    public static RowType<DecidedId> rows(String name) {
        return new Layout(name);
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
            words[at + SCOPE] = row.scope.high();
            words[at + SCOPE + 1] = row.scope.low();
            words[at + ID] = row.id.high();
            words[at + ID + 1] = row.id.low();
            words[at + SEQUENCE] = row.sequence;
            words[at + BODY_HASH] = row.bodyHash;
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
