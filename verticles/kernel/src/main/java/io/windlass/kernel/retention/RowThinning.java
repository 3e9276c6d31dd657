package io.windlass.kernel.retention;

import io.windlass.kernel.archive.Archive;
import io.windlass.kernel.archive.SealedFileInfo;
import io.windlass.kernel.archive.SealedThinning;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.table.Cut;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Chooses the sealed files that may have expired rows. Used on the reader's loop. */
public final class RowThinning {
    private final Archive archive;
    private final Map<String, Thinned> thinned = new HashMap<>();

    /** The scopes with which the oldest {@code files} of a table were looked at. */
    private record Thinned(Set<Long> scopes, int files) {}

    public RowThinning(Archive archive) {
        this.archive = archive;
    }

    /**
     * Begins a pass over the new files, and over all files of a table in which a scope has ended.
     */
    public Pass pass(Cut cut, NeededEvents<?> needed) {
        return new Pass(cut, needed.scopes());
    }

    /** One pass, in steps. */
    public final class Pass {
        private final Cut cut;
        private final TreeMap<String, Set<Long>> left;
        private Optional<SealedThinning> work = Optional.empty();

        private Pass(Cut cut, Map<String, Set<Long>> scopes) {
            this.cut = cut;
            this.left = new TreeMap<>(scopes);
        }

        /** Takes the next step; false after the last. */
        public boolean step() throws IOException {
            if (work.isPresent() && work.get().step()) {
                return true;
            }
            if (left.isEmpty()) {
                return false;
            }
            String table = left.firstKey();
            Set<Long> live = left.get(table);
            List<SealedFileInfo> files = cut.holdings().stream()
                    .filter(file -> file.shape().table().equals(table))
                    .toList();
            Thinned before = thinned.get(table);
            int from = before != null && live.containsAll(before.scopes) ? before.files : 0;
            if (work.isEmpty() && from < files.size()) {
                work = Optional.of(archive.thinning(files, from, live));
            } else {
                work = Optional.empty();
                thinned.put(table, new Thinned(live, files.size()));
                left.remove(table);
            }
            return true;
        }
    }
}
