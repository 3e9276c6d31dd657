package io.windlass.metrics.alerting;

import io.vertx.core.Context;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Lookup;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsCommand;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.AlertsQuestion;
import io.windlass.metrics.alertstore.AlertsRejection;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.alertstore.PushGroup;
import io.windlass.metrics.alertstore.ReadChanges;
import io.windlass.metrics.config.AlertingException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Reads and changes the alert state on the log. Its callers are workers, which may wait. */
public final class Entries {
    /** The changes that one command takes. */
    static final int AT_ONCE = 20;

    private static final int READS_MAX = 10;
    private static final int WAIT_SECONDS = 20;

    private final BiConsumer<Plan<Alerts>, Consumer<Reply>> node;
    private final Context context;
    private final Map<Integer, SoftReference<Snapshot>> known = new ConcurrentHashMap<>();
    private volatile boolean isFormat3;

    /** Entries of a tenant as they were at one version. */
    record Snapshot(long version, Map<Kind, Map<String, String>> texts) {
        Map<String, String> of(Kind kind) {
            return texts.getOrDefault(kind, Map.of());
        }

        /** A copy with these entries. It shares the maps of the kinds that stay the same. */
        Snapshot with(AlertsQuestion.Page changed) {
            Map<Kind, Map<String, String>> copies = new TreeMap<>();
            for (AlertsQuestion.Shown entry : changed.entries()) {
                copies.computeIfAbsent(entry.kind(), kind -> new TreeMap<>(of(kind)))
                        .compute(
                                entry.name(),
                                (name, old) -> entry.text().isEmpty() ? null : entry.text());
            }
            texts.forEach(copies::putIfAbsent);
            return new Snapshot(changed.version(), copies);
        }
    }

    /**
     * Entries of this node.
     *
     * @param node runs a plan in the partition of the alerts
     * @param context the event loop from which {@code node} is called
     */
    public Entries(BiConsumer<Plan<Alerts>, Consumer<Reply>> node, Context context) {
        this.node = node;
        this.context = context;
    }

    /** The newest entries. Only what has changed since the last call is read. */
    Snapshot load(int tenant) {
        Optional<Snapshot> read =
                Optional.ofNullable(known.get(tenant))
                        .map(SoftReference::get)
                        .flatMap(last -> caughtUp(tenant, last));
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
        Snapshot read = new Snapshot(0, Map.of()).with(new AlertsQuestion.Page(version, all));
        return page.version() == version ? Optional.of(read) : caughtUp(tenant, read);
    }

    private Optional<Snapshot> caughtUp(int tenant, Snapshot last) {
        List<Optional<AlertsQuestion.Page>> found = new ArrayList<>();
        // A node of format 2 does not know this lookup; the pages tell any other trouble.
        Answer answer = answer(query(tenant, new ReadChanges(tenant, last.version()), found));
        return answer instanceof Answer.Accepted ? found.get(0).map(last::with) : Optional.empty();
    }

    private AlertsQuestion.Page page(int tenant, int place) {
        List<AlertsQuestion.Page> found = new ArrayList<>();
        await(query(tenant, new ReadPage(new AlertsQuestion.ListEntries(tenant, place)), found));
        return found.get(0);
    }

    /** Reads other rows of the partition. */
    public <R> R lookUp(int tenant, Lookup<Alerts, R> lookup) {
        List<R> found = new ArrayList<>();
        return await(query(tenant, lookup, found)).map(done -> found.get(0)).orElseThrow();
    }

    /** Changes a pushed group; false if the command is based on an old revision. */
    public boolean push(PushGroup command) {
        var intent = new Verb.Intent<>(Route.lowest(command.tenant()), command);
        return await(partitions -> new Plan.Execute<>(intent, Plan.Done::new)).isPresent();
    }

    private static <R> Plan<Alerts> query(int tenant, Lookup<Alerts, R> lookup, List<R> found) {
        var inquiry =
                new Verb.Inquiry<>(Route.lowest(tenant), lookup.into(one -> found.add(0, one)));
        return partitions -> new Plan.Query<>(inquiry, Plan.Done::new);
    }

    /** Whether the cluster writes format 3, so that no older node meets an entry. */
    boolean isFormat3(int tenant) {
        if (!isFormat3) {
            Answer answer = answer(submission(tenant, Optional.empty(), List.of(), true));
            if (!(answer instanceof Answer.Accepted) && !answer.equals(FormatFeature.TOO_NEW)) {
                throw AlertingException.of(answer);
            }
            isFormat3 = answer instanceof Answer.Accepted;
        }
        return isFormat3;
    }

    /** Changes entries, all or none. Refused while a node of format 2 could meet them. */
    void changeInFormat3(int tenant, List<Change> changes) {
        await(submission(tenant, Optional.empty(), changes, true));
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
        for (int i = 0; i < changes.size(); i += AT_ONCE) {
            List<Change> some = changes.subList(i, Math.min(changes.size(), i + AT_ONCE));
            Optional<Document> changed = await(submission(tenant, newest, some));
            if (changed.isEmpty()) {
                return Optional.empty();
            }
            // The leader may be another node, whose answer arrives as a plain document.
            newest =
                    version.map(
                            old ->
                                    JsonWriter.write(changed.get())
                                            .toJsonObject()
                                            .getLong("version"));
        }
        return newest;
    }

    /** Changes an entry whatever the version is, without waiting. Any thread may call it. */
    void submit(int tenant, Change change, Consumer<Answer> onAnswer) {
        run(submission(tenant, Optional.empty(), List.of(change)), onAnswer);
    }

    private static Plan<Alerts> submission(
            int tenant, Optional<Long> version, List<Change> changes) {
        boolean isNewer = changes.stream().anyMatch(change -> change.kind().needsFormat3());
        return submission(tenant, version, changes, isNewer);
    }

    private static Plan<Alerts> submission(
            int tenant, Optional<Long> version, List<Change> changes, boolean isNewer) {
        Optional<Malformed> invalid =
                changes.stream().flatMap(change -> change.refusal().stream()).findFirst();
        var plain = new AlertsCommand.ChangeEntries(tenant, version, List.copyOf(changes));
        AlertsCommand command = isNewer ? new AlertsCommand.ChangeNewerEntries(plain) : plain;
        var intent = new Verb.Intent<>(Route.lowest(tenant), command);
        return partitions ->
                invalid.isPresent()
                        ? new Plan.Done<>(invalid.get())
                        : new Plan.Execute<>(intent, Plan.Done::new);
    }

    private void run(Plan<Alerts> plan, Consumer<Answer> onAnswer) {
        context.runOnContext(now -> node.accept(plan, reply -> onAnswer.accept(reply.answer())));
    }

    private Answer answer(Plan<Alerts> plan) {
        CompletableFuture<Answer> done = new CompletableFuture<>();
        run(plan, done::complete);
        Answer silence =
                new Unavailable(
                        Unavailable.Reason.OUTCOME_UNKNOWN, "the node does not answer: try again");
        return done.completeOnTimeout(silence, WAIT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** The body of a plan's answer; empty if it was based on an old version. */
    private Optional<Document> await(Plan<Alerts> plan) {
        Answer answer = answer(plan);
        if (answer instanceof Answer.Accepted accepted) {
            return Optional.of(accepted.document());
        }
        if (answer instanceof Rejected no
                && no.rejection().code().equals(AlertsRejection.VERSION_CHANGED.code())) {
            return Optional.empty();
        }
        throw AlertingException.of(answer);
    }
}
