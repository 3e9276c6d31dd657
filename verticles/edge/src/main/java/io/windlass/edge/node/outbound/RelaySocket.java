package io.windlass.edge.node.outbound;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;

/** A direct connection to a relay. A tenant may choose the server, so all that it sends is bounded. */
final class RelaySocket extends Socket {
    private static final int RECEIVED_BYTES_MAX = 64 * 1024;

    private int received;

    RelaySocket() {
        super(Proxy.NO_PROXY);
    }

    @Override
    public InputStream getInputStream() throws IOException {
        // Angus Mail and TLS read only into arrays.
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = in.read(into, offset, length);
                received += count;
                if (received > RECEIVED_BYTES_MAX) {
                    throw new IOException("the replies of the relay are too long");
                }
                return count;
            }
        };
    }

    /** Closes the socket from any thread, which ends a blocked call. */
    void abort() {
        try {
            close();
        } catch (IOException broken) {
            // The connection has ended either way.
        }
    }
}
