package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * Reads a page of keys, in the order of their ids.
 *
 * @param visible the tenant whose keys are listed
 */
record ListKeys(long visible, Paging paging) implements Question<Keys> {
    /** The parameters of the request. */
    record Paging(@Pages.Limit int limit, @Pages.Cursor Optional<String> cursor) {}

    /** The answer. */
    record Page(
            @Property(value = "The keys, without their secrets.", max = 1_000)
            List<StoredKey.Shown> keys,

            @Pages.Next Optional<String> nextCursor)
            implements RecordDocument {}

    @Override
    public Finding<Keys> ask(Keys committed, Moment now) {
        String after = paging.cursor().orElse("");
        List<StoredKey.Shown> rest = committed.all().stream()
                .filter(key -> Keys.isVisible(key.tenant(), visible))
                .filter(key -> key.keyId().compareTo(after) > 0)
                .map(StoredKey::shown)
                .toList();
        int limit = paging.limit();
        return new Finding.Found<>(Answer.done(
                new Page(rest.stream().limit(limit).toList(), Pages.next(rest, limit, StoredKey.Shown::keyId))));
    }
}
