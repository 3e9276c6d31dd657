package io.windlass.features.wallet.ledger;

import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.table.ByteStore;
import io.windlass.kernel.table.NumberedRowType;
import io.windlass.kernel.table.RowChange;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.SampledRow;

/**
 * The fields of an account that only every 64th transfer reads.
 *
 * <pre>
 *   0 handle          1 opened at nanos   2 id reference   3 metadata reference
 *   4 body hash       5-7 sequences of the skip links
 * </pre>
 *
 * @param handle see {@link AccountProfile}
 * @param openedAtNanos when it was opened
 * @param idReference its id in the byte store
 * @param metadataReference its metadata in the byte store, 0 for none
 * @param bodyHash hash of the opening command without the id
 * @param skips the skip links into its history
 */
public record AccountDetail(
        long handle, long openedAtNanos, long idReference, long metadataReference, long bodyHash, Skips skips) {
    static final RowType<AccountDetail> ROWS = new Layout();
    static final int OPENED_AT = 1;
    static final int ID_REFERENCE = 2;
    static final int METADATA_REFERENCE = 3;
    private static final int SKIPS = 5;

    /**
     * Points the lowest {@code levels} skip links at {@code sequence}; the in-place equivalent of
     * {@link Skips#after}.
     */
    static RowChange linking(int levels, long sequence) {
        return (words, at) -> {
            for (int level = 0; level < levels; level++) {
                words[at + SKIPS + level] = sequence;
            }
        };
    }

    /** Returns a copy with another metadata reference. */
    AccountDetail with(long newMetadataReference) {
        return new AccountDetail(handle, openedAtNanos, idReference, newMetadataReference, bodyHash, skips);
    }

    private static final class Layout implements NumberedRowType<AccountDetail> {
        @Override
        public String name() {
            return "account-details";
        }

        @Override
        public SampledRow sampled(AccountDetail row, ByteStore texts) {
            long metadata = row.metadataReference == 0 ? 0 : texts.get(row.metadataReference).length;
            return new SampledRow(row, texts.get(row.idReference).length + metadata);
        }

        /** The row size in words. Rows are indexed by the number in the handle. */
        @Override
        public int words() {
            return SKIPS + Skips.WORDS;
        }

        @Override
        public void write(AccountDetail row, long[] words, int at) {
            words[at] = row.handle;
            words[at + OPENED_AT] = row.openedAtNanos;
            words[at + ID_REFERENCE] = row.idReference;
            words[at + METADATA_REFERENCE] = row.metadataReference;
            words[at + 4] = row.bodyHash;
            words[at + SKIPS] = row.skips.by64();
            words[at + SKIPS + 1] = row.skips.by4096();
            words[at + SKIPS + 2] = row.skips.by262144();
        }

        @Override
        public AccountDetail read(long[] words, int at) {
            return new AccountDetail(
                    words[at],
                    words[at + OPENED_AT],
                    words[at + ID_REFERENCE],
                    words[at + METADATA_REFERENCE],
                    words[at + 4],
                    new Skips(words[at + SKIPS], words[at + SKIPS + 1], words[at + SKIPS + 2]));
        }
    }
}
