package io.windlass.features.webhooks;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A webhook as the feed of one partition needs it.
 *
 * @param version that of its {@link Cursor}
 * @param room the deliveries that it may get from all partitions
 */
record Subscription(
        Webhook.Id id,
        long number,
        Webhook.Wish wish,
        boolean wantsDerived,
        long version,
        Optional<Place> place,
        Optional<Moment> end,
        int room) {
    /** A cursor stops at so many pending deliveries, or at so many characters in them. */
    static final int WINDOW = 500;

    private static final int WINDOW_CHARS = 512 * 1024;

    /** Finds all of them. */
    record FindAll(int partition) implements Lookup<Webhooks, List<Subscription>> {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now, Consumer<List<Subscription>> found) {
            List<Subscription> all = new ArrayList<>();
            committed.all().forEach(webhook -> {
                var pending = committed.index.pending(webhook.number());
                boolean isFull = isFull(
                        pending.size(),
                        pending.stream().mapToLong(Delivery::chars).sum());
                Cursor cursor = committed.cursor(webhook.id());
                all.add(new Subscription(
                        webhook.id(),
                        webhook.number(),
                        webhook.wish().masked(),
                        committed.own.hasDerived(webhook.wish()),
                        cursor.version(),
                        cursor.place(partition),
                        cursor.end(partition),
                        isFull ? 0 : WINDOW - pending.size()));
            });
            return Lookup.done(found, all);
        }
    }

    /** Finds the time at which the webhook with a number was created. */
    record FindCreation(long number) implements Lookup<Webhooks, Long> {
        @Override
        public Finding<Webhooks> ask(Webhooks committed, Moment now, Consumer<Long> found) {
            return new Finding.Logged<>(number, (state, event, moment) -> Lookup.done(found, moment.timeNanos()));
        }
    }

    boolean wants(BusinessEvent event) {
        return event.tenant() == id.tenant() && wish.wants(event.name());
    }

    static boolean isFull(int deliveries, long chars) {
        return deliveries >= WINDOW || chars >= WINDOW_CHARS;
    }
}
