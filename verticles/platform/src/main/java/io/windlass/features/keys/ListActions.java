package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads a page of the audit trail, newest action first.
 *
 * @param visible the tenant whose actions are listed
 */
record ListActions(long visible, Paging paging) implements Question<Keys> {
    /** The parameters of the request. The cursor is the sequence of the page's first action. */
    record Paging(
            @Pages.Limit int limit,

            @Property(
                    value = "The next_cursor of the previous page.",
                    example = "17",
                    max = 18,
                    pattern = "^[1-9][0-9]{0,17}$")
            Optional<String> cursor) {}

    /** An action as clients see it. */
    record Action(
            @Property(value = "The time of the action.", name = "time", example = "2027-01-01T09:00:00Z")
            long timeAtNanos,

            @Property(value = "The key that was used; jwt for the JWT of a user.", example = "5f1c0a9e3b7d2c46")
            String keyId,

            @Property(value = "The tenant of that key.", example = "0")
            long tenant,

            @Property(
                    value = "The method, the path and the object made; or a Kafka request.",
                    example = "POST /v1/accounts/alice/freeze",
                    max = KeysCommand.RecordAction.CHARS_MAX)
            String action,

            @Property(value = "The status of the answer, as in HTTP.", example = "200")
            int status)
            implements RecordDocument {}

    /** The answer. */
    record Page(
            @Property(value = "The actions, newest first.", max = 1_000)
            List<Action> actions,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Finding<Keys> ask(Keys committed, Moment now) {
        long first = paging.cursor()
                .map(Long::parseLong)
                .orElse(committed.tally(visible).lastAction());
        return new Finding.Traced<>(log -> {
            Answer answer = read(log, first);
            return state -> new Finding.Found<>(answer);
        });
    }

    private Answer read(LoggedEvents<Keys> log, long first) {
        List<Action> actions = new ArrayList<>();
        long next = first;
        while (next != 0 && actions.size() < paging.limit()) {
            Optional<LoggedEvents.Logged<Keys>> found =
                    next > log.newest().sequence() ? Optional.empty() : log.at(next);
            if (found.isEmpty()
                    || !(found.get().event() instanceof KeysEvent.ActionRecorded event)
                    || !Keys.isVisible(event.cause().tenant(), visible)) {
                return new Malformed(FieldType.INVALID_FIELD, "cursor", "cursor is not from a page of this list");
            }
            KeysCommand.RecordAction action = event.cause();
            actions.add(new Action(
                    found.get().moment().timeNanos(),
                    action.keyId(),
                    Integer.toUnsignedLong(action.tenant()),
                    action.action(),
                    action.status()));
            next = visible == Keys.EVERY_TENANT ? event.previous() : event.previousOfTenant();
        }
        return Answer.done(new Page(actions, next == 0 ? Optional.empty() : Optional.of(Long.toString(next))));
    }
}
