package io.windlass.kernel.archive;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Hashes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sealed files of one table, numbered from 0. A file is opened when it is first needed. */
final class SealedFiles {
    private final SealedFileCache cache;
    private final List<SealedFileInfo> named = new ArrayList<>();
    private final List<Long> fingerprints = new ArrayList<>(List.of(0L));
    private final Map<Integer, SealedFile> opened = new TreeMap<>();
    private long rows;

    SealedFiles(SealedFileCache cache) {
        this.cache = cache;
    }

    void add(SealedFileInfo file) {
        Invariant.hold(
                named.isEmpty() || named.get(size() - 1).lastSequence() < file.firstSequence(),
                "the rows of an event are in two files");
        long fingerprint = fingerprint(size());
        for (long word : new long[] {file.count(), file.firstSequence(), file.lastSequence(), file.digest()}) {
            fingerprint = Hashes.mix(fingerprint + word);
        }
        fingerprints.add(fingerprint);
        named.add(file);
        rows += file.count();
    }

    int size() {
        return named.size();
    }

    long rows() {
        return rows;
    }

    /** A hash of the rows and boundaries of the oldest {@code count} files. */
    long fingerprint(int count) {
        return fingerprints.get(count);
    }

    SealedFile get(int number) throws IOException {
        if (!opened.containsKey(number)) {
            set(number, SealedFile.open(named.get(number), cache));
        }
        return opened.get(number);
    }

    void set(int number, SealedFile file) {
        opened.put(number, file);
    }
}
