package io.windlass.kernel.table;

import java.util.Arrays;

/**
 * A chunk of the byte store without its runs of zeros, so that free rooms take no memory and references stay. It is
 * immutable: a write copies only the pages that it touches.
 *
 * <pre>
 *   page   runs of: zeros u8 | length u8 | bytes      null if it has only zeros
 * </pre>
 */
final class SparseChunk {
    private static final int PAGE = 1_024;
    private static final int RUN_MAX = 0xFF;
    private static final int HEADER_BYTES = 20;

    static final SparseChunk EMPTY = new SparseChunk(new byte[0][], 0);

    private final byte[][] pages;
    private final int pageBytes;

    private SparseChunk(byte[][] pages, int pageBytes) {
        this.pages = pages;
        this.pageBytes = pageBytes;
    }

    byte[] read(int offset, int count) {
        byte[] content = new byte[count];
        for (int page = offset / PAGE; page < pages.length && page * PAGE < offset + count; page++) {
            if (pages[page] != null) {
                decode(pages[page], content, page * PAGE - offset);
            }
        }
        return content;
    }

    /** Returns a copy that has {@code content} at {@code offset}. */
    SparseChunk with(int offset, byte[] content) {
        int first = offset / PAGE;
        int end = (offset + content.length + PAGE - 1) / PAGE;
        byte[] plain = read(first * PAGE, (end - first) * PAGE);
        System.arraycopy(content, 0, plain, offset - first * PAGE, content.length);
        byte[][] changed = Arrays.copyOf(pages, Math.max(pages.length, end));
        byte[] scratch = new byte[PAGE + PAGE / 16];
        int bytes = pageBytes;
        for (int page = first; page < end; page++) {
            bytes -= memoryOf(changed[page]);
            int length = encode(plain, (page - first) * PAGE, scratch);
            changed[page] = length == 0 ? null : Arrays.copyOf(scratch, length);
            bytes += memoryOf(changed[page]);
        }
        return new SparseChunk(changed, bytes);
    }

    long memoryBytes() {
        return 2L * HEADER_BYTES + (long) pages.length * Integer.BYTES + pageBytes;
    }

    private static int memoryOf(byte[] page) {
        return page == null ? 0 : HEADER_BYTES + page.length;
    }

    /** Copies the part of a page that lies in {@code target}, where the page would begin at {@code start}. */
    private static void decode(byte[] page, byte[] target, int start) {
        int place = start;
        for (int at = 0; at < page.length && place < target.length; ) {
            place += page[at++] & RUN_MAX;
            int length = page[at++] & RUN_MAX;
            int from = Math.max(0, place);
            int to = Math.min(target.length, place + length);
            if (from < to) {
                System.arraycopy(page, at + from - place, target, from, to - from);
            }
            at += length;
            place += length;
        }
    }

    /** Returns the length of the encoded page. A single zero stays in its run, so a page hardly grows. */
    private static int encode(byte[] plain, int from, byte[] target) {
        int end = from + PAGE;
        while (end > from && plain[end - 1] == 0) {
            end--;
        }
        int length = 0;
        for (int at = from; at < end; ) {
            int zeros = at;
            while (at - zeros < RUN_MAX && plain[at] == 0) {
                at++;
            }
            int bytes = at;
            while (at < end && at - bytes < RUN_MAX && (plain[at] != 0 || plain[at + 1] != 0)) {
                at++;
            }
            target[length++] = (byte) (bytes - zeros);
            target[length++] = (byte) (at - bytes);
            System.arraycopy(plain, bytes, target, length, at - bytes);
            length += at - bytes;
        }
        return length;
    }
}
