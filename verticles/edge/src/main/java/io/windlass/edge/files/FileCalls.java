package io.windlass.edge.files;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Carries the requests of a {@link RemoteDisk} to other nodes. Any thread that may wait. */
public interface FileCalls {
    /** The names of the other nodes. */
    List<String> nodes() throws IOException;

    /** Sends a request and waits for its answer. */
    byte[] call(String node, byte[] request, Duration patience) throws IOException;
}
