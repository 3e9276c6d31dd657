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
import io.windlass.kernel.partition.Reply;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsCommand;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.AlertsQuestion;
import io.windlass.metrics.alertstore.AlertsRejection;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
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

    /** Entries of a tenant as they were at one version. */
    record Snapshot(long version, Map<Kind, Map<String, String>> texts) {
        Map<String, String> of(Kind kind) {
            return texts.getOrDefault(kind, Map.of());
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

    /** Whether nobody has changed the entries of a tenant since a version. */
    boolean isNewest(int tenant, long version) {
        return await(submission(tenant, Optional.of(version), List.of())).isPresent();
    }

    /** The newest entries. Pages are read anew if somebody changes them meanwhile. */
    Snapshot load(int tenant) {
        for (int i = 0; i < READS_MAX; i++) {
            Optional<Snapshot> read = read(tenant);
            if (read.isPresent()) {
                return read.get();
            }
        }
        throw AlertingException.unavailable("the alerts change too quickly: try again");
    }

    private Optional<Snapshot> read(int tenant) {
        Map<Kind, Map<String, String>> texts = new TreeMap<>();
        AlertsQuestion.Page page = page(tenant, 0);
        long version = page.version();
        while (page.version() == version && !page.entries().isEmpty()) {
            int next = 0;
            for (AlertsQuestion.Shown entry : page.entries()) {
                texts.computeIfAbsent(entry.kind(), first -> new TreeMap<>())
                        .put(entry.name(), entry.text());
                next = Math.max(next, entry.place() + 1);
            }
            page = page(tenant, next);
        }
        return page.version() == version
                ? Optional.of(new Snapshot(version, texts))
                : Optional.empty();
    }

    private AlertsQuestion.Page page(int tenant, int place) {
        List<AlertsQuestion.Page> found = new ArrayList<>();
        var inquiry =
                new Verb.Inquiry<>(
                        Route.lowest(tenant),
                        new ReadPage(new AlertsQuestion.ListEntries(tenant, place))
                                .into(found::add));
        return await(partitions -> new Plan.Query<>(inquiry, Plan.Done::new))
                .map(done -> found.get(0))
                .orElseThrow();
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
        Optional<Malformed> invalid =
                changes.stream().flatMap(change -> change.refusal().stream()).findFirst();
        var intent =
                new Verb.Intent<>(
                        Route.lowest(tenant),
                        new AlertsCommand.ChangeEntries(tenant, version, List.copyOf(changes)));
        return partitions ->
                invalid.isPresent()
                        ? new Plan.Done<>(invalid.get())
                        : new Plan.Execute<>(intent, Plan.Done::new);
    }

    private void run(Plan<Alerts> plan, Consumer<Answer> onAnswer) {
        context.runOnContext(now -> node.accept(plan, reply -> onAnswer.accept(reply.answer())));
    }

    /** The body of a plan's answer; empty if it was based on an old version. */
    private Optional<Document> await(Plan<Alerts> plan) {
        CompletableFuture<Answer> done = new CompletableFuture<>();
        run(plan, done::complete);
        Answer silence =
                new Unavailable(
                        Unavailable.Reason.OUTCOME_UNKNOWN, "the node does not answer: try again");
        Answer answer = done.completeOnTimeout(silence, WAIT_SECONDS, TimeUnit.SECONDS).join();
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
