package io.windlass.edge.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.OS;
import net.openhft.posix.PosixAPI;

/** Helpers for opening and writing file channels. */
final class FileChannels {
    private FileChannels() {}

    /**
     * Opens a channel that is not closed on interrupt; otherwise interrupting a reader would close
     * the file for its writer too.
     */
    static FileChannel open(Path file, OpenOption... options) throws IOException {
        FileChannel channel = FileChannel.open(file, options);
        Jvm.doNotCloseOnInterrupt(FileChannels.class, channel);
        return channel;
    }

    /** Writes all remaining bytes of {@code source}, repeating after partial writes. */
    static void writeFully(FileChannel channel, ByteBuffer source, long offset) throws IOException {
        long at = offset;
        while (source.hasRemaining()) {
            at += channel.write(source, at);
        }
    }

    /** Extends a file by blocks that read as zeros, without writing them; false if the system cannot. */
    static boolean allocate(FileChannel channel, long from, long to) throws IOException {
        if (!OS.isLinux()) {
            return false;
        }
        try {
            int descriptor = Jvm.getValue(channel, "fd/fd");
            return PosixAPI.posix().fallocate(descriptor, 0, from, to - from) == 0 && channel.size() >= to;
        } catch (RuntimeException | LinkageError unsupported) {
            return false;
        }
    }
}
