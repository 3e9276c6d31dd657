package io.windlass.metrics.alertstore;

import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.metrics.alertstore.AlertsQuestion.Page;
import io.windlass.metrics.alertstore.AlertsQuestion.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the entries that have changed after the version {@code since}; a removed one has an empty
 * text. The result is empty if they are not known or too large: the reader then reads all pages.
 */
public record ReadChanges(int tenant, long since) implements RowLookup<Alerts, Optional<Page>> {
    private static final int CHARS_MAX = 2_000_000;

    @Override
    public Optional<Page> read(Alerts committed, Moment now) {
        long version = committed.version(tenant);
        Optional<Set<Entry.Id>> ids = committed.index.changed(tenant, since, version);
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        List<Shown> changed = new ArrayList<>();
        int chars = 0;
        for (Entry.Id id : ids.get()) {
            String text = committed.entries.find(id).map(Entry::text).orElse("");
            chars += text.length();
            if (chars > CHARS_MAX) {
                return Optional.empty();
            }
            changed.add(new Shown(0, id.kind(), id.name(), text));
        }
        return Optional.of(new Page(version, changed));
    }
}
