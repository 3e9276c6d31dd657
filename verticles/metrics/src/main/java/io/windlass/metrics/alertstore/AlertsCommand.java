package io.windlass.metrics.alertstore;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Intents. Numbers 0x0901 to 0x097F, never reused. */
public sealed interface AlertsCommand extends RecordCommand<Alerts> {
    /**
     * A new text of an entry.
     *
     * @param text empty if the entry is to go
     */
    record Change(
            @Property("What the entry is.") Entry.Kind kind,

            @Property(value = "Its name.", example = "disk", min = 1, max = Change.NAME_CHARS_MAX)
            String name,

            @Property(value = "Its text; an empty one removes the entry.", example = "{}", max = Entry.TEXT_CHARS_MAX)
            String text) {
        private static final int NAME_CHARS_MAX = 200;

        /** A sealed text is ASCII, of which a row takes this much. */
        private static final int SEALED_CHARS_MAX = 0xFFFF;

        private static final FieldType<String> NAME = FieldTypes.words(NAME_CHARS_MAX);
        private static final FieldType<String> TEXT = FieldTypes.words(Entry.TEXT_CHARS_MAX);

        /** The field for which the text is sealed. */
        public String field() {
            return kind.code() + " " + name;
        }

        /** Why a row cannot hold this change. A command that is no request has to ask this. */
        public Optional<Malformed> refusal() {
            return NAME.read("name", name).then(valid -> TEXT.read("text", text)) instanceof Read.Bad<String> bad
                    ? Optional.of(bad.why())
                    : Optional.empty();
        }
    }

    /** Changes entries, as 0.3.0 does for those that format 2 lacks. It logs an empty change too. */
    @Message(value = 0x0902, format = 3)
    record ChangeNewerEntries(ChangeEntries change) implements AlertsCommand {
        @Override
        public boolean isOpening() {
            return change.isOpening();
        }

        @Override
        public Growth growth(Alerts decided) {
            return change.growth(decided);
        }

        @Override
        public boolean isFreeing() {
            return change.isFreeing();
        }

        @Override
        public Outcome<Alerts> decide(Alerts state, Moment moment) {
            Outcome<Alerts> outcome = change.decide(state, moment);
            return outcome instanceof Outcome.Logged || change.changes().isEmpty()
                    ? Outcome.logged(new AlertsEvent.NewerEntriesChanged(this))
                    : outcome;
        }
    }

    /** Changes entries, all or none. */
    @Message(value = 0x0901, format = 2)
    record ChangeEntries(
            @Tenant int tenant,

            @Property(
                    value = "The expected version; the changes are rejected if it is"
                            + " stale. Without it they always apply.",
                    example = "7")
            Optional<Long> version,

            @Property("The changes, which apply atomically.")
            List<Change> changes)
            implements AlertsCommand {
        /** This command as it is logged, with the texts that may hold secrets sealed. */
        public Read<ChangeEntries> sealed(Sealing sealing) {
            List<Change> sealed = changes.stream()
                    .map(one -> one.kind().isSealed()
                            ? new Change(one.kind(), one.name(), sealing.seal(tenant, one.field(), one.text()))
                            : one)
                    .toList();
            return sealed.stream().anyMatch(one -> one.text().length() > Change.SEALED_CHARS_MAX)
                    ? Read.bad(FieldType.INVALID_FIELD, "changes", "the text is too long to be sealed: shorten it")
                    : Read.good(new ChangeEntries(tenant, version, sealed));
        }

        /** This command as a client may send it. */
        Read<Command<Alerts>> ofClient() {
            return changes.stream().anyMatch(change -> change.kind().isInternal())
                    ? new Read.Bad<>(new Malformed(
                            FieldType.INVALID_FIELD, "changes", "entries of this kind are changed by their own routes"))
                    : Read.good(this);
        }

        /** Alerts of the rules that exist go on firing when new rules are refused. */
        @Override
        public boolean isOpening() {
            return changes.stream()
                    .anyMatch(
                            change -> !change.text().isEmpty() && !change.kind().isOfRounds());
        }

        /** A changed rule and a silence are the remedies for a storm, so they go on too. */
        @Override
        public Growth growth(Alerts decided) {
            boolean addsDefinition = changes.stream()
                    .filter(change -> !change.kind().isOfRounds() && change.kind() != Entry.Kind.SILENCE)
                    .anyMatch(change -> isNew(decided, change));
            return addsDefinition ? Growth.NEW_ITEM : Growth.CHANGE;
        }

        private boolean isNew(Alerts state, Change change) {
            return !change.text().isEmpty()
                    && !state.entries.contains(new Entry.Id(tenant, change.kind(), change.name()));
        }

        /** Removals, and the check of a version without a change. */
        @Override
        public boolean isFreeing() {
            return changes.stream().allMatch(change -> change.text().isEmpty());
        }

        @Override
        public Outcome<Alerts> decide(Alerts state, Moment moment) {
            long newest = state.version(tenant);
            if (version.isPresent() && version.get() != newest) {
                return Outcome.refused(AlertsRejection.VERSION_CHANGED);
            }
            if (changes.stream().allMatch(change -> isDone(state, change))) {
                return Outcome.answered(Answer.done(new AlertsEvent.Changed(newest)));
            }
            return isRoom(state)
                    ? Outcome.logged(new AlertsEvent.EntriesChanged(this))
                    : Outcome.refused(AlertsRejection.TOO_MANY_ENTRIES);
        }

        private boolean isDone(Alerts state, Change change) {
            Entry.Id id = new Entry.Id(tenant, change.kind(), change.name());
            return state.entries.find(id).map(Entry::text).orElse("").equals(change.text());
        }

        /** Counts each new text as a new entry, which is right but for a few under a full kind. */
        private boolean isRoom(Alerts state) {
            Map<Entry.Kind, Integer> added = new EnumMap<>(Entry.Kind.class);
            for (Change change : changes) {
                if (isNew(state, change)) {
                    added.merge(change.kind(), 1, Integer::sum);
                }
            }
            return added.entrySet().stream()
                    .allMatch(one -> state.count(tenant, one.getKey()) + one.getValue()
                            <= one.getKey().countMax());
        }
    }

    /**
     * Sets the retention of a tenant's samples.
     *
     * @param isFirst whether it comes from the file of a node, and yields to one on the log
     */
    @Message(value = 0x0960, format = 3)
    record SetRetention(@Tenant int tenant, int rawDays, int minuteDays, int hourDays, boolean isFirst)
            implements AlertsCommand {
        /** A shorter retention is the cure of a full disk. */
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Alerts> decide(Alerts state, Moment moment) {
            return isFirst && state.retentions.contains(tenant)
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new AlertsEvent.RetentionSet(this));
        }
    }
}
