package io.windlass.features.keys;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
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
    record Paging(
            @Property(
                    value = "The maximum number of keys.",
                    example = "100",
                    min = 1,
                    max = 1_000,
                    defaultValue = "100")
            int limit,

            @Property(value = "The next_cursor of the previous page.", example = "0d4b8e2a6c1f3975")
            Optional<String> cursor) {}

    /** The answer. */
    record Page(
            @Property(value = "The keys, without their secrets.", max = 1_000)
            List<StoredKey.Shown> keys,

            @Property(value = "The cursor of the next page; null on the last page.", example = "5f1c0a9e3b7d2c46")
            Optional<String> nextCursor)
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
                rest.size() > limit
                        ? new Page(
                                rest.subList(0, limit),
                                Optional.of(rest.get(limit - 1).keyId()))
                        : new Page(rest, Optional.empty())));
    }
}
