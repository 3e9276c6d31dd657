package io.windlass.metrics.alertstore;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** Facts. Numbers 0x0981 to 0x09FF, never reused. */
sealed interface AlertsEvent extends RecordEvent<Alerts> {
    /** Entries have other texts. */
    @Message(value = 0x0981, format = 2)
    record EntriesChanged(AlertsCommand.ChangeEntries cause) implements AlertsEvent {
        @Override
        public void evolve(Alerts state, Moment moment) {
            int tenant = cause.tenant();
            for (AlertsCommand.Change change : cause.changes()) {
                state.change(new Entry.Id(tenant, change.kind(), change.name()), change.text());
            }
            state.versions.put(new Entry.Version(tenant, state.version(tenant) + 1));
        }

        @Override
        public Answer answer(Alerts state, Moment moment) {
            return Answer.done(new Changed(state.version(cause.tenant())));
        }
    }

    /** Entries that a node of format 2 must not meet have other texts. */
    @Message(value = 0x0982, format = 3)
    record NewerEntriesChanged(AlertsCommand.ChangeNewerEntries cause) implements AlertsEvent {
        @Override
        public void evolve(Alerts state, Moment moment) {
            if (!cause.change().changes().isEmpty()) {
                new EntriesChanged(cause.change()).evolve(state, moment);
            }
        }

        @Override
        public Answer answer(Alerts state, Moment moment) {
            return Answer.done(new Changed(state.version(cause.change().tenant())));
        }
    }

    /** The answer to a change of entries. */
    record Changed(
            @Property(value = "The version with the changes.", example = "8")
            long version) implements RecordDocument {}

    /** The samples of a tenant have another retention. */
    @Message(value = 0x09E0, format = 3)
    record RetentionSet(AlertsCommand.SetRetention cause) implements AlertsEvent {
        @Override
        public void evolve(Alerts state, Moment moment) {
            long version = state.retentions
                    .find(cause.tenant())
                    .map(RetentionRow::version)
                    .orElse(0L);
            state.retentions.put(new RetentionRow(
                    cause.tenant(), version + 1, cause.rawDays(), cause.minuteDays(), cause.hourDays()));
        }
    }
}
