package io.windlass.metrics.alerting;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.alerting.rules.RuleGroup;
import java.nio.charset.StandardCharsets;

/**
 * The bytes that the alerts of a rule may take. A tenant's alerts get half of its memory for
 * alerting. A tenth of that is reserved in equal parts for its groups, and within a group for its
 * rules. The rest goes to the rules that need it first.
 */
final class AlertQuota {
    /** An alert without labels and annotations: its text, its row and its index. */
    private static final int ALERT_BYTES = 600;

    private final MemoryPool memory;
    private final long total;
    private long room;

    /** The quota of a rule that had the tenant to itself. */
    AlertQuota(TenantRules.Ports ports) {
        this.memory = ports.memory();
        this.total = memory.limitOf(ports.tenant()) / 2;
        this.room = total;
    }

    /** Narrows the quota to the bytes that a rule may add to the alerts of {@code board}. */
    void narrow(AlertState board, RuleGroup group, String source) {
        long reserve = total / 10 / board.rules.size() / group.rules().size();
        long shared = total - total / 10;
        for (Alert alert : board.alerts.values()) {
            long bytes = bytes(alert);
            shared -= bytes;
            reserve -= alert.rule().equals(source) ? bytes : 0;
        }
        room = Math.max(reserve, Math.min(shared, memory.free()));
    }

    /** Counts an alert in place of {@code before}, which may be null; false if it does not fit. */
    boolean take(Alert alert, Alert before) {
        long added = bytes(alert) - (before == null ? 0 : bytes(before));
        boolean fits = added <= Math.max(0, room);
        room -= fits ? added : 0;
        return fits;
    }

    /** An alert counts at least as one of the entries that the log takes. */
    private long bytes(Alert alert) {
        String texts = alert.rule() + alert.labels() + alert.annotations();
        return Math.max(total / AlertState.ENTRIES_MAX, ALERT_BYTES + texts.getBytes(StandardCharsets.UTF_8).length);
    }
}
