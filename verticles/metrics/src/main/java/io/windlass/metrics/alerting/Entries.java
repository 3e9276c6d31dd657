package io.windlass.metrics.alerting;

import io.vertx.core.Context;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.kernel.query.Lookup;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsCommand;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.AlertsQuestion;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.alertstore.PushGroup;
import io.windlass.metrics.config.AlertingException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads and changes the alert state on the log. Its callers are workers, which may wait. */
public final class Entries {
    /** The changes that one command takes, however long they are. */
    static final int AT_ONCE = 20;

    static final int SHORT_AT_ONCE = 100;

    /** The commands of one {@link #flush}, with those that another writer overtakes. */
    private static final int COMMANDS_MAX = 500;

    private final Duty duty;
    private final Sealing sealing;
    private final SystemMemory memory;
    private final Map<Integer, WorkingCopy> copies = new ConcurrentHashMap<>();
    private final AlertLog log;
    private final SnapshotReader snapshots;
    private final Map<Integer, Lock> locks = new ConcurrentHashMap<>();

    /**
     * Entries of a tenant as they were at one version.
     *
     * @param parsed shared with the snapshots that follow from this one
     */
    record Snapshot(long version, Map<Kind, Map<String, String>> texts, Parsed parsed) {
        Snapshot(long version, Map<Kind, Map<String, String>> texts) {
            this(version, texts, new Parsed());
        }

        Map<String, String> of(Kind kind) {
            return texts.getOrDefault(kind, Map.of());
        }

        /** The entry that {@code change} names, with the text that it has here. */
        Change entry(Change change) {
            return new Change(change.kind(), change.name(), of(change.kind()).getOrDefault(change.name(), ""));
        }

        Snapshot with(Collection<Change> changes) {
            return with(new AlertsQuestion.Page(
                    version,
                    changes.stream()
                            .map(one -> new AlertsQuestion.Shown(0, one.kind(), one.name(), one.text()))
                            .toList()));
        }

        /** A copy with these entries. It shares the maps of the kinds that stay the same. */
        Snapshot with(AlertsQuestion.Page changed) {
            Map<Kind, Map<String, String>> copies = new TreeMap<>();
            for (AlertsQuestion.Shown entry : changed.entries()) {
                copies.computeIfAbsent(entry.kind(), kind -> new TreeMap<>(of(kind)))
                        .compute(entry.name(), (name, old) -> entry.text().isEmpty() ? null : entry.text());
            }
            texts.forEach(copies::putIfAbsent);
            return new Snapshot(changed.version(), copies, parsed);
        }
    }

    /**
     * Entries of this node.
     *
     * @param node runs a plan in the partition of the alerts; reads its own replica while it acts alone
     * @param context the event loop from which {@code node} is called
     * @param memory counts the copies of the entries
     */
    public Entries(
            BiConsumer<Plan<Alerts>, Consumer<Reply>> node,
            Context context,
            Duty duty,
            SystemMemory memory,
            Sealing sealing) {
        this.sealing = sealing;
        this.memory = memory;
        this.duty = duty;
        this.log = new AlertLog(node, context);
        this.snapshots = new SnapshotReader(log, sealing);
    }

    public Duty duty() {
        return duty;
    }

    public Sealing sealing() {
        return sealing;
    }

    /** The tenants that have entries. Only a node with a replica can ask. */
    public List<Integer> tenants() {
        return log.tenants();
    }

    /** The tenants whose entries this node has read. */
    List<Integer> knownTenants() {
        return List.copyOf(copies.keySet());
    }

    private WorkingCopy copy(int tenant) {
        return copies.computeIfAbsent(tenant, first -> new WorkingCopy(new AlertMemory(memory, tenant)));
    }

    AlertMemory memory(int tenant) {
        return copy(tenant).memory;
    }

    /** The newest entries, with the changes of this node that are not logged yet. */
    Snapshot load(int tenant) {
        return copy(tenant).learn(snapshots.load(tenant));
    }

    /** A copy of the newest state, with the values and annotations that notifications have. */
    AlertState state(int tenant) {
        load(tenant);
        return copy(tenant).state();
    }

    /**
     * Lets {@code work} read and change the state as of the last {@link #load}, one worker at a time.
     * It must not wait. Its changes hold on this node at once, and {@link #flush} logs them.
     */
    <T> T update(int tenant, Function<AlertState, T> work) {
        return copy(tenant).update(work);
    }

    /**
     * Logs the changes of {@link #update}, unless this node acts alone, and counts the memory of the copy.
     *
     * @throws AlertingException if the log refuses; the changes stay for the next call
     */
    void flush(int tenant) {
        try {
            flush(tenant, change -> true);
        } catch (AlertingException refused) {
            // A full log still takes removals, which make room.
            flush(tenant, change -> change.text().isEmpty());
            throw refused;
        } finally {
            // The alerts of a request in progress are charged already, but not yet in the copy.
            exclusively(tenant, () -> {
                copy(tenant).count();
                return null;
            });
        }
    }

    private void flush(int tenant, Predicate<Change> filter) {
        boolean hasMore = true;
        for (int i = 0; hasMore && i < COMMANDS_MAX; i++) {
            hasMore = exclusively(tenant, () -> {
                if (!copy(tenant).isAhead() || duty.isAlone()) {
                    return false;
                }
                long version = version(tenant);
                if (!duty.isActing()) {
                    copy(tenant).doubt();
                }
                List<Change> some = copy(tenant).offer(filter);
                change(tenant, Optional.of(version), some);
                load(tenant);
                return !some.isEmpty();
            });
        }
    }

    /** Stores alerts or silences of a client: on the log, or in memory while this node acts alone. */
    void accept(int tenant, List<Change> changes) {
        if (!duty.isAlone()) {
            change(tenant, Optional.empty(), changes);
            return;
        }
        Snapshot after = load(tenant).with(changes);
        for (Change change : changes) {
            if (change.refusal().isPresent()
                    || after.of(change.kind()).size() > change.kind().countMax()) {
                throw AlertingException.invalid("the " + change.kind().word() + " is too long, or there are too many");
            }
        }
        copy(tenant).keep(changes);
    }

    /** Reads other rows of the partition. */
    public <R> R lookUp(int tenant, Lookup<Alerts, R> lookup) {
        return log.lookUp(tenant, lookup);
    }

    /** Changes a pushed group; false if the command is based on an old revision. */
    public boolean push(PushGroup command) {
        return log.await(AlertLog.execution(command.tenant(), command)).isPresent();
    }

    /** Sets the retention of a tenant's samples. */
    public void retain(AlertsCommand.SetRetention command) {
        log.await(AlertLog.execution(command.tenant(), command));
    }

    /** The entries have changed since the version on which a write is based. */
    public static final class Outdated extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Outdated() {
            super("the entries have changed", null, false, false);
        }
    }

    /** The newest version of a tenant's entries. */
    public long version(int tenant) {
        return load(tenant).version();
    }

    /**
     * Changes definitions for a client, all or none.
     *
     * @throws Outdated if {@code version} is not the newest
     */
    void edit(int tenant, Optional<Long> version, List<Change> changes) {
        if (log.await(submission(tenant, version, changes)).isEmpty()) {
            throw new Outdated();
        }
    }

    /** Changes an entry whatever the version is. */
    void change(int tenant, Change change) {
        change(tenant, Optional.empty(), List.of(change));
    }

    /**
     * Changes entries.
     *
     * @param version on which the changes are based
     * @return the version after them; empty if others have changed the entries meanwhile
     */
    Optional<Long> change(int tenant, Optional<Long> version, List<Change> changes) {
        Optional<Long> newest = version;
        for (int i = 0; i < changes.size(); ) {
            List<Change> some = command(changes.subList(i, changes.size()));
            i += some.size();
            Optional<Document> changed = log.await(submission(tenant, newest, some));
            if (changed.isEmpty()) {
                return Optional.empty();
            }
            // The leader may be another node, whose answer arrives as a plain document.
            newest = version.map(
                    old -> JsonWriter.write(changed.get()).toJsonObject().getLong("version"));
        }
        return newest;
    }

    /** As many of the first changes as one command takes. */
    static List<Change> command(List<Change> changes) {
        int count = 0;
        for (int chars = 0; count < Math.min(changes.size(), SHORT_AT_ONCE); count++) {
            chars += changes.get(count).text().length();
            if (chars > AT_ONCE * Entry.TEXT_CHARS_MAX) {
                break;
            }
        }
        return changes.subList(0, count);
    }

    /** Runs {@code work} while no other worker of this node does such work for the tenant. */
    <T> T exclusively(int tenant, Supplier<T> work) {
        Lock lock = locks.computeIfAbsent(tenant, first -> new ReentrantLock(true));
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private Plan<Alerts> submission(int tenant, Optional<Long> version, List<Change> changes) {
        Read<AlertsCommand.ChangeEntries> command = changes.stream()
                .flatMap(change -> change.refusal().stream())
                .findFirst()
                .<Read<AlertsCommand.ChangeEntries>>map(Read.Bad::new)
                .orElseGet(() -> new AlertsCommand.ChangeEntries(tenant, version, changes).sealed(sealing));
        return command instanceof Read.Bad<?> bad
                ? partitions -> Plan.done(bad.why())
                : AlertLog.execution(tenant, command.orElseThrow());
    }
}
