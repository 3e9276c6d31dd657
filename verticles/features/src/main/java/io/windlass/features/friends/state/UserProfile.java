package io.windlass.features.friends.state;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.record.RecordTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A user's profile.
 *
 * @param name the display name
 * @param metadata application-defined strings, sorted by name
 */
public record UserProfile(UserId id, Optional<String> name, List<Text> metadata) implements Document {
    public static final RecordTable<UserId, UserProfile> ROWS =
            RecordTable.of("users", UserId.class, UserProfile.class);

    /** One metadata entry. */
    public record Text(String name, String value) {}

    public static List<Text> texts(Map<String, String> byName) {
        return new TreeMap<>(byName)
                .entrySet().stream()
                        .map(entry -> new Text(entry.getKey(), entry.getValue()))
                        .toList();
    }

    @Override
    public void write(DocumentWriter out) {
        out.text("user_id", id.userId());
        name.ifPresentOrElse(text -> out.text("name", text), () -> out.absent("name"));
        Map<String, String> texts = new TreeMap<>();
        metadata.forEach(text -> texts.put(text.name(), text.value()));
        out.object("metadata", Answer.texts(texts));
    }
}
