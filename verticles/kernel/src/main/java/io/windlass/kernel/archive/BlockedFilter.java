package io.windlass.kernel.archive;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A blocked Bloom filter: two bits in each of the eight words of a key's block.
 *
 * <pre>
 *   hash (64 bits): the upper half chooses the piece and in it the block, the lower half the
 *                   bits, spread by eight odd factors
 * </pre>
 *
 * <p>The filter is stored off-heap. Filters grow with every id and are long-lived, so on the heap
 * they would cause long pauses for heap growth and frequent marking cycles.
 *
 * <p>One thread may query while another adds: a bit that is not yet visible belongs to a key that
 * has not been published to the reader.
 */
final class BlockedFilter {
    /** Gives a false positive rate of about 1 in 185,000. */
    private static final int BITS_PER_KEY = 32;

    private static final int WORDS = 8;
    private static final int BLOCK_BITS = WORDS * Long.SIZE;

    /**
     * The blocks per allocation: 256 KiB, small enough to allocate in a fraction of a millisecond.
     */
    private static final int PIECE_BLOCKS = 1 << 12;

    private static final int HALF = 32;
    private static final long LOWER_HALF = 0xFFFFFFFFL;
    private static final int FIRST_BIT = 58;
    private static final int SECOND_BIT = 52;

    /** Odd, and without a pattern in their lower halves. */
    private static final long[] FACTORS = {
        0x9e3779b97f4a7c15L, 0xe220a8397b1dcdafL, 0x6e789e6aa1b965f5L, 0x06c45d188009454fL,
        0xf88bb8a8724c81edL, 0x1b39896a51a8749bL, 0x53cb9f0c747ea2ebL, 0x2c829abe1f4532e1L
    };

    private final long capacity;
    private final ByteBuffer[] content;
    private final LongBuffer[] pieces;
    private final int blocksOfPiece;

    /** The distance in words between pieces that share one buffer; 0 if each has its own. */
    private final int stride;

    private int made;
    private long count;

    /**
     * An empty filter for up to {@code capacity} keys, at most 2^34. Call {@link #makePiece} until
     * it returns false before anything else.
     */
    BlockedFilter(long capacity) {
        this.capacity = capacity;
        long blocks = Math.max(1, divide(capacity * BITS_PER_KEY, BLOCK_BITS));
        this.content = new ByteBuffer[(int) divide(blocks, PIECE_BLOCKS)];
        this.pieces = new LongBuffer[content.length];
        this.blocksOfPiece = (int) divide(blocks, pieces.length);
        this.stride = 0;
    }

    /**
     * Creates a view of the complete filter {@code other}, whose pieces were copied contiguously to
     * {@code all}.
     */
    private BlockedFilter(BlockedFilter other, ByteBuffer all) {
        this.capacity = other.capacity;
        this.content = new ByteBuffer[0];
        this.pieces = new LongBuffer[other.pieces.length];
        this.blocksOfPiece = other.blocksOfPiece;
        this.stride = blocksOfPiece * WORDS;
        this.made = pieces.length;
        this.count = other.count;
        Arrays.fill(pieces, all.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer());
    }

    /** The key capacity of a filter of {@code bytes} bytes. */
    static long keys(long bytes) {
        return bytes * Byte.SIZE / BITS_PER_KEY;
    }

    /**
     * Allocates the next piece; false if all pieces exist.
     *
     * @param memory allocates a zeroed buffer of the given size
     */
    boolean makePiece(IntFunction<ByteBuffer> memory) {
        if (made == pieces.length) {
            return false;
        }
        add(memory.apply(pieceBytes()));
        return true;
    }

    private void add(ByteBuffer piece) {
        content[made] = piece;
        pieces[made] = piece.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer();
        made++;
    }

    private int pieceBytes() {
        return blocksOfPiece * WORDS * Long.BYTES;
    }

    /** The filter's buffers, one per piece that is made. */
    List<ByteBuffer> content() {
        return List.of(Arrays.copyOf(content, Math.min(made, content.length)));
    }

    /** A read-only version of this filter backed by {@code copy}, which holds its whole content. */
    BlockedFilter at(ByteBuffer copy) {
        return new BlockedFilter(this, copy);
    }

    /** The piece that {@code hash} belongs to. Monotonic in the unsigned hash. */
    int pieceOf(long hash) {
        return (int) (place(hash) >>> HALF);
    }

    /** The share of the filter that is allocated, 0 to 1. */
    double madeShare() {
        return (double) made / pieces.length;
    }

    /** The share of its capacity in use, 0 to 1. */
    double filledShare() {
        return (double) count / capacity;
    }

    /** The number of keys up to which the false positive rate holds. */
    long capacity() {
        return capacity;
    }

    boolean hasRoom(long keys) {
        return count + keys <= capacity;
    }

    void add(long hash) {
        long place = place(hash);
        LongBuffer piece = piece(place);
        int at = at(place);
        for (int word = 0; word < WORDS; word++) {
            piece.put(at + word, piece.get(at + word) | bits(hash, word));
        }
        count++;
    }

    /** False only if the key was not added. */
    boolean mayHold(long hash) {
        long place = place(hash);
        LongBuffer piece = piece(place);
        int at = at(place);
        // Two words reject nearly all absent keys, with one predictable branch.
        long missing = (bits(hash, 0) & ~piece.get(at)) | (bits(hash, 1) & ~piece.get(at + 1));
        if (missing != 0) {
            return false;
        }
        for (int word = 2; word < WORDS; word++) {
            missing |= bits(hash, word) & ~piece.get(at + word);
        }
        return missing == 0;
    }

    /** Prefetches the block of a key. The result has no meaning. */
    long near(long hash) {
        long place = place(hash);
        return piece(place).get(at(place));
    }

    /** The size in bytes when all pieces are there. */
    long bytes() {
        return (long) pieces.length * pieceBytes();
    }

    /**
     * The piece number in the upper 32 bits, and the fractional position within it in the lower.
     */
    private long place(long hash) {
        return (hash >>> HALF) * pieces.length;
    }

    private LongBuffer piece(long place) {
        return pieces[(int) (place >>> HALF)];
    }

    private int at(long place) {
        int block = (int) (((place & LOWER_HALF) * blocksOfPiece) >>> HALF);
        return block * WORDS + (int) (place >>> HALF) * stride;
    }

    /** Divides, rounding up. */
    private static long divide(long number, long by) {
        return (number + by - 1) / by;
    }

    private static long bits(long hash, int word) {
        long spread = (hash << HALF) * FACTORS[word];
        return (1L << (spread >>> FIRST_BIT)) | (1L << (spread >>> SECOND_BIT));
    }
}
