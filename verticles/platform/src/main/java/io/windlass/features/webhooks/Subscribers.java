package io.windlass.features.webhooks;

import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks which webhooks without a cursor subscribe to some events. Only format 3 has such webhooks. Used for one
 * question.
 */
public final class Subscribers {
    static final String COPY = "wallet-";

    private final List<String> events;
    private final Map<Integer, Set<String>> wanted = new HashMap<>();
    private long sinceNanos = Long.MAX_VALUE;

    /** {@code events} are the names of all that the sender has. */
    public Subscribers(List<String> events) {
        this.events = events;
    }

    /** Asks the node's webhooks; the getters have the result once {@code onReply} has a success. */
    public void ask(Service service, WebhooksFeature feature, Consumer<Reply> onReply) {
        service.ask(feature, new Verb.Inquiry<>(Route.lowest(0), new Find(events).into(this::keep)), onReply);
    }

    private void keep(Found found) {
        wanted.putAll(found.wanted);
        sinceNanos = found.sinceNanos;
    }

    private record Found(Map<Integer, Set<String>> wanted, long sinceNanos) {}

    private record Find(List<String> events) implements Lookup<Webhooks, Found> {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now, Consumer<Found> found) {
            Map<Integer, Set<String>> wanted = new HashMap<>();
            List<Long> created = new ArrayList<>();
            committed.webhooks.forEach(webhook -> events.stream()
                    .filter(event -> webhook.wish().wants(event)
                            && !committed.cursor(webhook.id()).hasStarted())
                    .forEach(event -> {
                        wanted.computeIfAbsent(webhook.id().tenant(), any -> new HashSet<>())
                                .add(event);
                        created.add(webhook.number());
                    }));
            return created.isEmpty()
                    ? Lookup.done()
                    : new Finding.Logged<>(
                            Collections.min(created),
                            (state, event, moment) -> Lookup.done(found, new Found(wanted, moment.timeNanos())));
        }
    }

    public boolean isEmpty() {
        return wanted.isEmpty();
    }

    public boolean want(int tenant, String event) {
        return wanted.getOrDefault(tenant, Set.of()).contains(event);
    }

    /** When the oldest of the subscribing webhooks was created, in nanoseconds since 1970. */
    public long sinceNanos() {
        return sinceNanos;
    }

    /** The message id of a wallet event. It names the time too, since a restored node uses positions again. */
    public static String copyId(Moment moment, int row) {
        return COPY + moment.position() + "." + row + "-" + moment.timeNanos();
    }
}
