package io.windlass.metrics.alertstore;

import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/**
 * The days for which every node keeps the samples of a tenant.
 *
 * @param version rises with each change
 */
public record RetentionRow(int tenant, long version, int rawDays, int minuteDays, int hourDays) {
    static final RecordTable<Integer, RetentionRow> ROWS =
            RecordTable.of("sample-retentions", Integer.class, RetentionRow.class);

    /** Reads the rows of those tenants that have one. A node of format 2 does not know it. */
    public record ReadAll(List<Integer> tenants) implements RowLookup<Alerts, List<RetentionRow>> {
        @Override
        public List<RetentionRow> read(Alerts committed, Moment now) {
            return tenants.stream()
                    .flatMap(one -> committed.retentions.find(one).stream())
                    .toList();
        }
    }
}
