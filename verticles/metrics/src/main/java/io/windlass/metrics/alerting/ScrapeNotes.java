package io.windlass.metrics.alerting;

import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import java.util.Map;

/**
 * The jobs that scrape targets, as texts on the log beside the rules, so that all nodes know them.
 * Its callers are workers, which may wait.
 */
public final class ScrapeNotes {

    private final Entries entries;

    public ScrapeNotes(AlertRounds rounds) {
        this.entries = rounds.entries();
    }

    /** The texts of a tenant's jobs by their names. */
    public Map<String, String> all(int tenant) {
        return entries.load(tenant).of(Kind.SCRAPE);
    }

    /**
     * Notes a job.
     *
     * @throws AlertingException if it is too long, or there are too many
     */
    public void put(int tenant, String name, String text) {
        if (text.length() > Entry.TEXT_CHARS_MAX) {
            throw AlertingException.invalid(
                    "the scrape job has more than "
                            + Entry.TEXT_CHARS_MAX
                            + " characters: name the targets in a file, or split it");
        }
        entries.change(tenant, new Change(Kind.SCRAPE, name, text));
    }

    public void remove(int tenant, String name) {
        entries.change(tenant, new Change(Kind.SCRAPE, name, ""));
    }
}
