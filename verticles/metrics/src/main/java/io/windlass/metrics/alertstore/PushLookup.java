package io.windlass.metrics.alertstore;

import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;

/** Reads pushed groups. */
public sealed interface PushLookup extends RowLookup<Alerts, PushLookup.Groups> {
    /** The result of a look-up. */
    record Groups(List<PushedGroups.Stored> all) {}

    /** Reads one group, if it exists. */
    record OneGroup(PushedGroups.Id id) implements PushLookup {
        @Override
        public Groups read(Alerts committed, Moment now) {
            return new Groups(committed.pushed.find(id).stream().toList());
        }
    }

    /** Reads the first groups between two places, inclusive; none only if there are none. */
    record GroupsBetween(long from, long to, int limit) implements PushLookup {
        private static final int PAGE_CHARS = 1 << 18;

        @Override
        public Groups read(Alerts committed, Moment now) {
            List<PushedGroups.Stored> page = new ArrayList<>();
            int chars = 0;
            for (PushedGroups.Head head : committed.pushed.between(from, to, limit)) {
                if (chars < PAGE_CHARS) {
                    page.add(committed.pushed.stored(head));
                    chars += head.chars();
                }
            }
            return new Groups(page);
        }
    }
}
