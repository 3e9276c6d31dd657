package io.windlass.features.leaderboard.profile;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;
import java.util.Optional;

/**
 * The texts that are shown with a score.
 *
 * @param name the player's name, or an empty text
 * @param metadata sorted by name
 */
public record Profile(String name, List<Text> metadata) implements Document {
    public static final Profile NONE = new Profile("", List.of());

    /** One member of the metadata. */
    public record Text(String name, String value) {}

    /** The texts of a report. A missing one keeps its value, and an empty one clears it. */
    public record Change(Optional<String> name, Optional<List<Text>> metadata) {
        /** Keeps the metadata even for a new best score: the report's texts are in an earlier event. */
        public static final Change NONE = new Change(Optional.empty(), Optional.empty());

        public static final Change NO_METADATA = new Change(Optional.empty(), Optional.of(List.of()));

        private static final int STRING_BYTES = 56;

        /** The memory of its texts. */
        public int bytes() {
            return name.map(Change::bytesOf).orElse(0)
                    + metadata.orElse(List.of()).stream()
                            .mapToInt(one -> bytesOf(one.name) + bytesOf(one.value))
                            .sum();
        }

        private static int bytesOf(String text) {
            return STRING_BYTES + Character.BYTES * text.length();
        }
    }

    /** Writes the members that are not empty. */
    @Override
    public void write(DocumentWriter out) {
        if (!name.isEmpty()) {
            out.text("name", name);
        }
        if (!metadata.isEmpty()) {
            out.object("metadata", texts -> metadata.forEach(one -> texts.text(one.name, one.value)));
        }
    }
}
