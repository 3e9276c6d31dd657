package io.windlass.features.friends.state;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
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
public record UserProfile(
        UserId id,
        @Property(max = 256, example = "Ann") Optional<String> name,

        @Property(type = UserProfile.MetadataType.class, example = "{\"phone\":\"a\"}", defaultValue = "[]")
        List<Text> metadata)
        implements Document {
    public static final RecordTable<UserId, UserProfile> ROWS =
            RecordTable.of("users", UserId.class, UserProfile.class);

    /** One metadata entry. */
    public record Text(String name, String value) {}

    static final class MetadataType implements FieldType<List<Text>> {
        private static final FieldType<Map<String, String>> TEXTS = FieldTypes.texts(16, 512);

        @Override
        public Read<List<Text>> read(String name, Object raw) {
            return TEXTS.read(name, raw).then(byName -> Read.good(texts(byName)));
        }

        @Override
        public Document schema() {
            return TEXTS.schema();
        }
    }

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
        out.object("metadata", Answer.texts(members()));
    }

    /** The metadata by name. */
    public Map<String, String> members() {
        Map<String, String> texts = new TreeMap<>();
        metadata.forEach(text -> texts.put(text.name(), text.value()));
        return texts;
    }

    /** The members of a profile's metadata that only its user has written, if there are any. */
    record OwnMembers(UserId id, List<String> names) {
        static final RecordTable<UserId, OwnMembers> ROWS =
                RecordTable.of("user-own-metadata", UserId.class, OwnMembers.class);
    }
}
