package io.windlass.base.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Consecutive ports that no other test takes, in this process or in one beside it: the owner
 * listens on the port before them. They lie below the ephemeral range, where a client could take a
 * port before the server listens on it.
 */
public final class PortBlock implements AutoCloseable {
    /** The number of ports in a block. */
    public static final int PORTS = 499;

    private static final int FIRST = 10_000;
    private static final int BLOCKS = 44;

    private final ServerSocket lock;

    private PortBlock(ServerSocket lock) {
        this.lock = lock;
    }

    /** Takes a block in which nobody listens. */
    public static PortBlock take() {
        int start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            int port = FIRST + (start + i) % BLOCKS * (PORTS + 1);
            Optional<PortBlock> block = listen(port).map(PortBlock::new);
            if (block.isPresent()) {
                if (IntStream.rangeClosed(port + 1, port + PORTS).allMatch(PortBlock::isFree)) {
                    return block.get();
                }
                block.get().close();
            }
        }
        throw new AssertionError("all blocks of ports from " + FIRST + " on are taken");
    }

    /** The lowest port. */
    public int first() {
        return lock.getLocalPort() + 1;
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether nobody listens on {@code port}, at any address. */
    static boolean isFree(int port) {
        Optional<PortBlock> probe = listen(port).map(PortBlock::new);
        probe.ifPresent(PortBlock::close);
        return probe.isPresent();
    }

    private static Optional<ServerSocket> listen(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1));
        } catch (IOException taken) {
            return Optional.empty();
        }
    }
}
