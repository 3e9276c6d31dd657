package io.windlass.kernel.webhook;

import io.windlass.base.retry.Backoff;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Deadlines;
import java.util.List;

/**
 * The undelivered webhooks of a feature, in a table of its own. Each is retried for a day.
 *
 * @param <K> the key of a row
 * @param <R> the row
 */
public final class WebhookOutbox<K, R extends Record & WebhookOutbox.Pending<R>> {
    private static final Retry.Plan PLAN = new Retry.Plan(new Backoff(1_000, 600_000), 200, 86_400_000_000_000L);

    private final Records<K, R> rows;
    private final SortedRecords<R> byTime;

    /** A row of an outbox. */
    public interface Pending<R> {
        Retry retry();

        /** A copy with another retry state. */
        R with(Retry next);
    }

    public WebhookOutbox(Records<K, R> rows) {
        this.rows = rows;
        this.byTime = rows.sortedBy(row -> row.retry().nextNanos());
    }

    /** Queues a webhook. Called by events only. */
    public void put(R row) {
        rows.put(row);
    }

    public long count() {
        return rows.count();
    }

    /** Up to {@code limit} webhooks that are due, oldest first. Reads committed rows only. */
    public List<R> due(Deadlines deadlines, int limit) {
        return byTime.due(deadlines, limit);
    }

    /** Whether a result ends the delivery: the receiver has taken the webhook or refused it. */
    public static boolean isFinal(CallResult result) {
        return result.isSuccess() || result.isRefusal();
    }

    /** Whether the result of this attempt is still missing; it may arrive twice. */
    public boolean awaits(K key, int attempt) {
        return rows.find(key).filter(row -> row.retry().attempts() == attempt).isPresent();
    }

    /** Removes a webhook, or schedules its next attempt. Called by events only. */
    public void attempted(K key, boolean isFinal, long nowNanos) {
        R row = rows.find(key).orElseThrow();
        Retry next = row.retry().again(nowNanos, PLAN);
        if (isFinal || next.isOver()) {
            rows.remove(key);
        } else {
            rows.put(row.with(next));
        }
    }
}
