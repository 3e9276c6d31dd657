package io.windlass.metrics.alerting;

import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry;
import io.windlass.metrics.alertstore.Entry.Kind;
import io.windlass.metrics.config.AlertingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Maps a configuration file to the entries {@code NAME/0}, {@code NAME/1} and so on. All of them
 * change in one command, so a reader never sees a mix of two files.
 */
final class ConfigFiles {
    static final int CHARS_MAX = 300_000;

    /** A piece ends one character earlier rather than within a surrogate pair. */
    private static final int PIECES_MAX = CHARS_MAX / (Entry.TEXT_CHARS_MAX - 1) + 1;

    private ConfigFiles() {}

    /** The file {@code name} among the entries of the kind {@link Kind#CONFIG}. */
    static Optional<String> text(Map<String, String> entries, String name) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; entries.containsKey(name + "/" + i); i++) {
            text.append(entries.get(name + "/" + i));
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(text.toString());
    }

    /**
     * The changes that replace the file {@code name}, whatever it was; an empty text removes it.
     *
     * @throws AlertingException if the text is too long
     */
    static List<Change> changes(String name, String text) {
        if (text.length() > CHARS_MAX) {
            throw AlertingException.invalid("the file has more than " + CHARS_MAX + " characters as JSON: shorten it");
        }
        List<Change> changes = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < PIECES_MAX; i++) {
            int to = Math.min(text.length(), from + Entry.TEXT_CHARS_MAX);
            to -= to < text.length() && Character.isHighSurrogate(text.charAt(to - 1)) ? 1 : 0;
            changes.add(new Change(Kind.CONFIG, name + "/" + i, text.substring(from, to)));
            from = to;
        }
        return changes;
    }
}
