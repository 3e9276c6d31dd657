package io.windlass.edge.store;

import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.List;

/** Reads chunks as one file. Confined to one thread. */
public final class ChunkedFile implements DiskReader {
    private final long[] starts;
    private final Source source;
    private boolean isClosed;

    /** The chunks of one file. */
    @FunctionalInterface
    interface Source {
        /** Fills {@code target} from the offset {@code from} of a chunk, which has enough. */
        void read(int number, int from, ByteBuffer target) throws IOException;
    }

    ChunkedFile(List<StoredChunk> chunks, Source source) {
        this.source = source;
        this.starts = new long[chunks.size() + 1];
        for (int i = 0; i < chunks.size(); i++) {
            starts[i + 1] = starts[i] + chunks.get(i).bytes();
        }
    }

    /** A file whose reads wait for the store. It keeps the last two chunks in memory. */
    public static DiskReader waiting(ObjectStore store, String folder, List<StoredChunk> chunks) {
        // Readers of a log step back to the start of a frame that their last block has cut.
        int[] numbers = {-1, -1};
        byte[][] contents = new byte[2][];
        return new ChunkedFile(chunks, (number, from, target) -> {
            int slot = number % 2;
            if (numbers[slot] != number) {
                contents[slot] = chunks.get(number).get(store, folder);
                numbers[slot] = number;
            }
            target.put(contents[slot], from, target.remaining());
        });
    }

    /** The whole content of a small file, which is closed afterwards. */
    public static byte[] whole(DiskReader file) throws IOException {
        try (file) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(file.bytes()));
            file.read(0, content);
            return content.array();
        }
    }

    @Override
    public long bytes() {
        return starts[starts.length - 1];
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
        if (isClosed) {
            throw new ClosedChannelException();
        }
        long at = offset;
        while (target.hasRemaining() && at < bytes()) {
            int found = Arrays.binarySearch(starts, at);
            int number = found >= 0 ? found : -found - 2;
            int count = (int) Math.min(target.remaining(), starts[number + 1] - at);
            source.read(number, (int) (at - starts[number]), target.slice(target.position(), count));
            target.position(target.position() + count);
            at += count;
        }
        return (int) (at - offset);
    }

    @Override
    public int readMapped(long offset, ByteBuffer target) throws IOException {
        return read(offset, target);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
