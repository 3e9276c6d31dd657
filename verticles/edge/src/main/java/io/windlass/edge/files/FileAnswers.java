package io.windlass.edge.files;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.ports.DiskReader;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Answers each {@link FileRequest} from the files of this node. Confined to one thread. */
final class FileAnswers {
    private static final int OPEN_MAX = 2_048;

    private final FileView local;
    private final ReadableDisk disk;

    /** The open files by handle, the oldest first. One that was closed early is opened again. */
    private final Map<Long, DiskReader> open = new LinkedHashMap<>();

    FileAnswers(FileView local, ReadableDisk disk) {
        this.local = local;
        this.disk = disk;
    }

    byte[] answer(Source request) {
        try {
            Sink answer = new Sink(256).u8(FileRequest.DONE);
            fill(FileRequest.read(request), answer);
            return answer.toBytes();
        } catch (NoSuchFileException missing) {
            return new byte[] {FileRequest.MISSING};
        } catch (IOException | RuntimeException e) {
            return new Sink(256).u8(FileRequest.FAILED).text(e.toString()).toBytes();
        }
    }

    /** Closes the files that a reader has left open. */
    void closeAll() {
        List.copyOf(open.keySet()).forEach(this::close);
    }

    private void fill(FileRequest request, Sink answer) throws IOException {
        switch (request.kind()) {
            case FileRequest.FILES -> disk.list(request.path()).forEach(answer::text);
            case FileRequest.DIRECTORIES -> local.directories(request.path()).forEach(answer::text);
            case FileRequest.OPEN -> answer.u64(file(request).bytes());
            case FileRequest.READ -> {
                byte[] piece = new byte[Math.min(request.length(), FileRequest.READ_BYTES_MAX)];
                int count = file(request).read(request.offset(), ByteBuffer.wrap(piece));
                answer.raw(count == piece.length ? piece : Arrays.copyOf(piece, count));
            }
            case FileRequest.CLOSE -> close(request.handle());
            default -> throw new IOException("this version knows no request " + request.kind());
        }
    }

    private DiskReader file(FileRequest request) throws IOException {
        if (!open.containsKey(request.handle())) {
            if (open.size() >= OPEN_MAX) {
                close(open.keySet().iterator().next());
            }
            open.put(request.handle(), disk.reader(request.path()));
        }
        return open.get(request.handle());
    }

    private void close(long handle) {
        try {
            if (open.containsKey(handle)) {
                open.remove(handle).close();
            }
        } catch (IOException e) {
            // It was only read.
        }
    }
}
