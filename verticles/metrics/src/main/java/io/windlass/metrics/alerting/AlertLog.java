package io.windlass.metrics.alerting;

import io.vertx.core.Context;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsRejection;
import io.windlass.metrics.config.AlertingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs plans in the partition of the alerts, for threads other than the event loop. */
final class AlertLog {
    private static final int WAIT_SECONDS = 20;

    private final BiConsumer<Plan<Alerts>, Consumer<Reply>> node;
    private final Context context;

    AlertLog(BiConsumer<Plan<Alerts>, Consumer<Reply>> node, Context context) {
        this.node = node;
        this.context = context;
    }

    /** The plan that puts the result of a lookup first into {@code found}. */
    static <R> Plan<Alerts> query(int tenant, Lookup<Alerts, R> lookup, List<R> found) {
        return partitions -> Plan.ask(Route.lowest(tenant), lookup.into(one -> found.add(0, one)));
    }

    static Plan<Alerts> execution(int tenant, Command<Alerts> command) {
        return partitions -> Plan.submit(Route.lowest(tenant), command);
    }

    <R> R lookUp(int tenant, Lookup<Alerts, R> lookup) {
        List<R> found = new ArrayList<>();
        return await(query(tenant, lookup, found)).map(done -> found.get(0)).orElseThrow();
    }

    void run(Plan<Alerts> plan, Consumer<Answer> onAnswer) {
        context.runOnContext(now -> node.accept(plan, reply -> onAnswer.accept(reply.answer())));
    }

    Answer answer(Plan<Alerts> plan) {
        CompletableFuture<Answer> done = new CompletableFuture<>();
        run(plan, done::complete);
        Answer silence = new Unavailable(Unavailable.Reason.OUTCOME_UNKNOWN, "the node does not answer: try again");
        return done.completeOnTimeout(silence, WAIT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** The body of a plan's answer; empty if it was based on an old version. */
    Optional<Document> await(Plan<Alerts> plan) {
        Answer answer = answer(plan);
        if (answer instanceof Answer.Accepted accepted) {
            return Optional.of(accepted.document());
        }
        if (answer instanceof Rejected no && no.rejection().code().equals(AlertsRejection.VERSION_CHANGED.code())) {
            return Optional.empty();
        }
        throw AlertingException.of(answer);
    }

    List<Integer> tenants() {
        List<Integer> found = new ArrayList<>();
        await(partitions ->
                Plan.ask(Route.lowest(0), (committed, now) -> Lookup.done(found::addAll, committed.tenants())));
        return found;
    }
}
