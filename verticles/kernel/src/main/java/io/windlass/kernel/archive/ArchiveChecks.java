package io.windlass.kernel.archive;

import io.windlass.kernel.ports.ReadableDisk;
import io.windlass.kernel.scrub.FileCheck;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The checks of sealed files and of their index, by path. */
public final class ArchiveChecks {
    private static final Pattern OF_RUN = Pattern.compile("(.*-index-)([0-9a-f]{1,16})-(entries|[0-9]{1,9})[.]filter");

    private ArchiveChecks() {}

    /** Checks the blocks of a sealed file, and that it has as many as its header says. */
    public static FileCheck sealed(ReadableDisk disk, String path) throws IOException {
        return FileCheck.ofPieces(
                disk,
                path,
                FileCheck.STEP_BYTES,
                (piece, offset, bytes) -> areSealed(piece, offset, 0)
                        && (offset > 0 || (bytes > 0 && SealedHeader.fileBytes(piece) <= bytes)));
    }

    /** Checks a manifest, or a file of one of its runs. Other files are never read. */
    public static FileCheck index(ReadableDisk disk, String path) throws IOException {
        Matcher name = OF_RUN.matcher(path);
        if (!name.matches()) {
            return path.endsWith("-index-manifest.filter") ? FileCheck.ofTrailer(disk, path) : FileCheck.DONE;
        }
        long id = Long.parseUnsignedLong(name.group(2), 16);
        if (name.group(3).equals("entries")) {
            return FileCheck.ofPieces(
                    disk, path, FileCheck.STEP_BYTES, (piece, offset, bytes) -> areSealed(piece, offset, (int) id));
        }
        int file = Integer.parseInt(name.group(3));
        for (IndexRun run :
                IndexFiles.runs(disk.read(name.group(1) + "manifest.filter").orElse(new byte[0]))) {
            if (run.id() == id) {
                BlockedFilter filter = run.filter();
                return FileCheck.ofPieces(
                        disk,
                        path,
                        filter.pieceBytes(),
                        (piece, offset, bytes) ->
                                bytes == filter.fileBytes(file) && filter.isSealed(piece, file, offset, id));
            }
        }
        return FileCheck.DONE;
    }

    private static boolean areSealed(byte[] blocks, long offset, int salt) {
        int first = salt + (int) (offset / Block.BYTES);
        return blocks.length % Block.BYTES == 0
                && IntStream.range(0, blocks.length / Block.BYTES)
                        .allMatch(block -> Block.isSealed(blocks, block * Block.BYTES, first + block));
    }
}
