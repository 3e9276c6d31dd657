package io.windlass.metrics.alertstore;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Replaces or deletes a pushed group.
 *
 * @param revision of the group on which the text is based; 0 if there was none
 * @param pieces the text, in parts that fit a row; none to delete the group
 */
@Message(value = 0x0970, format = 3)
public record PushGroup(@Tenant int tenant, String key, long revision, List<String> pieces)
        implements RecordCommand<Alerts> {
    @Override
    public boolean isOpening() {
        return revision == 0 && !pieces.isEmpty();
    }

    @Override
    public boolean isFreeing() {
        return pieces.isEmpty();
    }

    @Override
    public Outcome<Alerts> decide(Alerts state, Moment moment) {
        if (state.pushed.revision(id()) != revision) {
            return Outcome.refused(AlertsRejection.VERSION_CHANGED);
        }
        return state.pushed.hasRoom(id(), pieces)
                ? Outcome.logged(new GroupPushed(this))
                : Outcome.refused(AlertsRejection.TOO_MANY_ENTRIES);
    }

    private PushedGroups.Id id() {
        return new PushedGroups.Id(tenant, key);
    }

    /** A group has another text, or none. */
    @Message(value = 0x09F0, format = 3)
    record GroupPushed(PushGroup cause) implements RecordEvent<Alerts> {
        @Override
        public void evolve(Alerts state, Moment moment) {
            state.pushed.put(cause.id(), cause.pieces());
        }

        @Override
        public Answer answer(Alerts state, Moment moment) {
            return Answer.done(new AlertsEvent.Changed(state.pushed.revision(cause.id())));
        }
    }
}
