package io.windlass.features.webhooks;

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
 * The webhooks without a cursor, which only format 3 has. Leaders of 0.4.0 still send {@link Find}.
 */
final class Subscribers {
    static final String COPY = "wallet-";

    private Subscribers() {}

    record Found(Map<Integer, Set<String>> wanted, long sinceNanos) {}

    record Find(List<String> events) implements Lookup<Webhooks, Found> {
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

    /** The message id of a wallet event. It names the time too, since a restored node uses positions again. */
    static String copyId(Moment moment, int row) {
        return COPY + moment.position() + "." + row + "-" + moment.timeNanos();
    }
}
