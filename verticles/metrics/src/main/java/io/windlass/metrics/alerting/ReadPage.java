package io.windlass.metrics.alerting;

import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.metrics.alertstore.Alerts;
import io.windlass.metrics.alertstore.AlertsQuestion;

/** Reads a page of the entries of alerts. */
record ReadPage(AlertsQuestion.ListEntries question) implements RowLookup<Alerts, AlertsQuestion.Page> {
    @Override
    public AlertsQuestion.Page read(Alerts committed, Moment now) {
        return question.page(committed);
    }
}
