package io.windlass.metrics.alerting;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.MissingKeyException;
import io.windlass.kernel.ports.Sealing;
import io.windlass.metrics.alerting.Entries.Snapshot;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.AlertsQuestion;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.ReadChanges;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.Secrets;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the entries of tenants, and keeps the last snapshot of each. Thread-safe. */
final class SnapshotReader {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReader.class);
    private static final int READS_MAX = 10;

    private final AlertLog log;
    private final Sealing sealing;
    private final Map<Integer, SoftReference<Snapshot>> known = new ConcurrentHashMap<>();

    SnapshotReader(AlertLog log, Sealing sealing) {
        this.sealing = sealing;
        this.log = log;
    }

    /** The newest entries. Only what has changed since the last call is read. */
    Snapshot load(int tenant) {
        Optional<Snapshot> read =
                Optional.ofNullable(known.get(tenant)).map(SoftReference::get).flatMap(last -> caughtUp(tenant, last));
        for (int i = 0; read.isEmpty() && i < READS_MAX; i++) {
            read = read(tenant);
        }
        if (read.isEmpty()) {
            throw AlertingException.unavailable("the alerts change too quickly: try again");
        }
        known.put(tenant, new SoftReference<>(read.get()));
        return read.get();
    }

    /** Reads all pages, and then what has changed meanwhile. */
    private Optional<Snapshot> read(int tenant) {
        List<AlertsQuestion.Shown> all = new ArrayList<>();
        AlertsQuestion.Page page = page(tenant, 0);
        long version = page.version();
        while (!page.entries().isEmpty()) {
            all.addAll(page.entries());
            page = page(tenant, all.get(all.size() - 1).place() + 1);
        }
        Snapshot read = new Snapshot(0, Map.of()).with(opened(tenant, new AlertsQuestion.Page(version, all)));
        return page.version() == version ? Optional.of(read) : caughtUp(tenant, read);
    }

    private Optional<Snapshot> caughtUp(int tenant, Snapshot last) {
        List<Optional<AlertsQuestion.Page>> found = new ArrayList<>();
        // The pages tell any trouble.
        Answer answer = log.answer(AlertLog.query(tenant, new ReadChanges(tenant, last.version()), found));
        return answer instanceof Answer.Accepted
                ? found.get(0).map(page -> last.with(opened(tenant, page)))
                : Optional.empty();
    }

    private AlertsQuestion.Page opened(int tenant, AlertsQuestion.Page page) {
        return new AlertsQuestion.Page(
                page.version(),
                page.entries().stream()
                        .map(one -> one.kind().isSealed()
                                ? new AlertsQuestion.Shown(one.place(), one.kind(), one.name(), open(tenant, one))
                                : one)
                        .toList());
    }

    /** An entry without its key gets a text that says so, and can still be listed, replaced and deleted. */
    private String open(int tenant, AlertsQuestion.Shown entry) {
        try {
            return sealing.open(tenant, new Change(entry.kind(), entry.name(), "").field(), entry.text());
        } catch (MissingKeyException locked) {
            LOG.error(
                    "{} {} of tenant {} is out of use: {}",
                    entry.kind().word(),
                    entry.name(),
                    tenant,
                    locked.getMessage());
            // The first piece of a file stands for all.
            return entry.kind() == Entry.Kind.CONFIG && !entry.name().endsWith("/0")
                    ? " "
                    : Secrets.locked(locked.getMessage());
        }
    }

    private AlertsQuestion.Page page(int tenant, int place) {
        return log.lookUp(tenant, new ReadPage(new AlertsQuestion.ListEntries(tenant, place)));
    }
}
