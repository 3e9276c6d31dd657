package io.windlass.metrics.alerting;

import io.windlass.edge.json.StrictReader;
import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Globals;
import io.windlass.metrics.config.OtlpOptions;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.limits.QueryException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The jobs that scrape targets, as texts on the log beside the rules, so that all nodes know them.
 * Its callers are workers, which may wait.
 */
public final class ScrapeNotes {
    /** The name of the {@code prometheus.yml} among the texts; no job has it. */
    public static final String FILE = "";

    private static final String CONFIG = "prometheus";

    private static final long FRESH_NANOS = 1_000_000_000;

    private final Entries entries;
    private final Map<Integer, KnownOptions> recent = new ConcurrentHashMap<>();

    private record KnownOptions(OtlpOptions options, Globals globals, long untilNanos) {}

    public ScrapeNotes(Entries entries) {
        this.entries = entries;
    }

    /** The texts of a tenant's single jobs by their names, and its {@link #FILE}. */
    public Map<String, String> all(int tenant) {
        return all(entries.load(tenant));
    }

    static Map<String, String> all(Snapshot snapshot) {
        Map<String, String> all = new TreeMap<>(snapshot.of(Kind.SCRAPE));
        all.putAll(snapshot.of(Kind.SCRAPE_CONFIG));
        ConfigFiles.text(snapshot.of(Kind.CONFIG), CONFIG).ifPresent(text -> all.put(FILE, text));
        return all;
    }

    /** The globals of the file among {@code texts}; none if it was written by hand and is wrong. */
    public static Globals globals(Map<String, String> texts) {
        try {
            return texts.containsKey(FILE) ? Globals.ofFile(texts.get(FILE)) : Globals.NONE;
        } catch (AlertingException | QueryException malformed) {
            return Globals.NONE;
        }
    }

    /**
     * Notes a job.
     *
     * @param version as for {@link Entries#edit}
     * @param isShort whether it has the short form, whose entry clients may read
     * @throws AlertingException if it is too long, or there are too many
     */
    public void put(int tenant, Optional<Long> version, String name, String text, boolean isShort) {
        if (text.length() > Entry.TEXT_CHARS_MAX) {
            throw AlertingException.invalid("the scrape job has more than "
                    + Entry.TEXT_CHARS_MAX
                    + " characters: name the targets in a file, split it, or upload it in a"
                    + " prometheus.yml");
        }
        entries.edit(
                tenant,
                version,
                List.of(
                        new Change(Kind.SCRAPE, name, isShort ? text : ""),
                        new Change(Kind.SCRAPE_CONFIG, name, isShort ? "" : text)));
    }

    public Entries entries() {
        return entries;
    }

    public void remove(int tenant, Optional<Long> version, String name) {
        put(tenant, version, name, "", true);
    }

    /**
     * Replaces the {@code prometheus.yml}; an empty text removes it.
     *
     * @param isDryRun whether only its length is checked
     * @throws AlertingException if it is too long
     */
    public void putFile(int tenant, Optional<Long> version, String text, boolean isDryRun) {
        List<Change> changes = ConfigFiles.changes(CONFIG, text);
        if (!isDryRun) {
            entries.edit(tenant, version, changes);
            recent.remove(tenant);
        }
    }

    /**
     * The options of OTLP, at most a second old; the last known ones while the log does not answer.
     *
     * @throws AlertingException if none are known
     */
    public OtlpOptions otlp(int tenant) {
        return known(tenant).options();
    }

    /** The step of a subquery that names none; as fresh as {@link #otlp}. */
    public long subqueryMillis(int tenant) {
        try {
            return known(tenant).globals().subqueryMillis();
        } catch (AlertingException unknown) {
            throw QueryException.unavailable("evaluation_interval is unknown: " + unknown.getMessage());
        }
    }

    private KnownOptions known(int tenant) {
        KnownOptions known = recent.get(tenant);
        if (known == null || System.nanoTime() - known.untilNanos() > 0) {
            try {
                Map<String, String> texts = all(tenant);
                String file = texts.getOrDefault(FILE, "{}");
                known = new KnownOptions(
                        OtlpOptions.read(Section.of(StrictReader.read(file)).section("otlp")),
                        globals(texts),
                        System.nanoTime() + FRESH_NANOS);
            } catch (AlertingException unavailable) {
                if (known == null) {
                    throw unavailable;
                }
                // Each attempt holds up a writer of samples.
                known = new KnownOptions(known.options(), known.globals(), System.nanoTime() + 30 * FRESH_NANOS);
            }
            recent.put(tenant, known);
        }
        return known;
    }
}
