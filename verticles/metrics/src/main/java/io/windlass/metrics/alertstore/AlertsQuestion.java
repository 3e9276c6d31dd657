package io.windlass.metrics.alertstore;

import io.windlass.base.wire.Urls;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Function;

/** Questions to committed rows. */
public sealed interface AlertsQuestion extends Question<Alerts> {
    /** Asks for a page of entries. */
    record ListEntries(
            @Tenant int tenant,

            @Property(
                    value = "The start of the page: 0, or the place of the previous" + " page's last entry plus one.",
                    example = "0")
            int place)
            implements AlertsQuestion {
        @Override
        public Finding<Alerts> ask(Alerts committed, Moment now) {
            return new Finding.Found<>(Answer.done(page(committed)));
        }

        public Page page(Alerts committed) {
            return page(committed, Entry::text);
        }

        /** The same question for clients. */
        Question<Alerts> withoutPasswords() {
            return (committed, now) -> new Finding.Found<>(Answer.done(page(committed, AlertsQuestion::masked)));
        }

        private Page page(Alerts committed, Function<Entry, String> texts) {
            List<Shown> entries = committed.index.page(tenant, place, committed.version(tenant)).stream()
                    .map(listed -> shown(listed, texts))
                    .toList();
            return new Page(committed.version(tenant), entries);
        }
    }

    private static String masked(Entry entry) {
        // The integrations of Alertmanager have secrets in many members.
        boolean hasSecrets = switch (entry.id().kind()) {
            case RECEIVER ->
                entry.text().contains("_configs\":") || entry.text().contains("\"webhook\":");
            case MESSAGE -> true;
            default -> entry.id().kind().isInternal();
        };
        return hasSecrets || !Sealing.keyOf(entry.text()).isEmpty() ? "<secret>" : Urls.masked(entry.text());
    }

    private static Shown shown(EntryIndex.Listed listed, Function<Entry, String> texts) {
        Entry entry = listed.entry();
        return new Shown(listed.row(), entry.id().kind(), entry.id().name(), texts.apply(entry));
    }

    /** The answer to {@link ListEntries}. */
    record Page(
            @Property(
                    value = "The number of changes so far. Pages with different ones do not" + " belong together.",
                    example = "7")
            long version,

            @Property("The entries; empty after the last page.")
            List<Shown> entries)
            implements RecordDocument {}

    /** An entry as clients see it. */
    record Shown(
            @Property(value = "Its place in the list.", example = "0")
            int place,

            @Property("What the entry is.") Entry.Kind kind,
            @Property(value = "Its name.", example = "disk") String name,
            @Property(value = "Its text.", example = "{}") String text)
            implements RecordDocument {}
}
