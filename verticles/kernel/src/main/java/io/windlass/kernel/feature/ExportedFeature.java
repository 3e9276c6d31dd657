package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Notice;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A feature that lets its events be exported, see {@link Event#notices}. */
public interface ExportedFeature<S> extends Feature<S> {
    /** Some notices, perhaps none, and the way to read on. A read may need archived rows, and can be repeated. */
    record NoticePage(List<Notice> notices, Optional<Supplier<NoticePage>> next) {}

    /** Reads the rows as notices, for a copy that lacks expired events. Only a row that changes may be missed. */
    default Optional<Supplier<NoticePage>> rowNotices(S committed) {
        return Optional.empty();
    }
}
