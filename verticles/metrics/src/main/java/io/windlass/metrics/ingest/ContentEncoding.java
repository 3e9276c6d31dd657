package io.windlass.metrics.ingest;

import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.WireException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Decompresses request bodies up to a limit. */
public enum ContentEncoding {
    IDENTITY,
    GZIP;

    /** The encoding that a header in lower case names; empty if it is not supported. */
    public static Optional<ContentEncoding> of(String header) {
        return switch (header) {
            case "", "identity" -> Optional.of(IDENTITY);
            case "gzip" -> Optional.of(GZIP);
            default -> Optional.empty();
        };
    }

    /**
     * The plain body; empty if it is longer than {@code bytesMax}.
     *
     * @param arrival counts the result before it is allocated
     * @throws WireException if the body does not have this encoding
     */
    public Optional<byte[]> decode(byte[] body, int bytesMax, Arrival arrival) {
        if (this == IDENTITY) {
            return body.length > bytesMax ? Optional.empty() : Optional.of(body);
        }
        try (InputStream counted = new Members(body);
                InputStream in = new Members(body)) {
            int length = (int) counted.skip(bytesMax + 1L);
            if (length > bytesMax) {
                return Optional.empty();
            }
            arrival.take(length);
            byte[] plain = new byte[length];
            in.readNBytes(plain, 0, length);
            return Optional.of(plain);
        } catch (IOException malformed) {
            throw new WireException("the body is not compressed with gzip, or ends too early");
        }
    }

    /** The JDK recurses for each empty member of a gzip stream, until its stack overflows. */
    private static final class Members extends GZIPInputStream {
        private static final int DEPTH_MAX = 100;

        private int depth;

        Members(byte[] body) throws IOException {
            super(new ByteArrayInputStream(body));
        }

        @Override
        public int read(byte[] into, int offset, int count) throws IOException {
            if (++depth > DEPTH_MAX) {
                throw new ZipException("too many empty members");
            }
            int read = super.read(into, offset, count);
            depth--;
            return read;
        }
    }
}
