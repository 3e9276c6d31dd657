package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.PlainText;
import io.windlass.kernel.field.Read;
import java.util.regex.Pattern;

/** An offset as a number or a text, or {@code earliest} or {@code latest}. */
public final class OffsetType implements FieldType<String> {
    private static final String FORM = "^([0-9]{1,18}|earliest|latest)$";
    private static final Pattern PATTERN = Pattern.compile(FORM);

    @Override
    public Read<String> read(String name, Object raw) {
        String words = PlainText.whole(raw).map(Object::toString).orElse(String.valueOf(raw));
        return PATTERN.matcher(words).matches()
                ? Read.good(words)
                : Read.bad(INVALID_FIELD, name, name + " must be an offset, earliest or latest");
    }

    /** The number that stands for it, see {@link SetOffsets}. */
    static long number(String words) {
        return resolve(words, SetOffsets.EARLIEST, SetOffsets.LATEST);
    }

    /** The offset that it means in a lane with the offsets {@code [start, end)}. */
    public static long resolve(String words, long start, long end) {
        return switch (words) {
            case "earliest" -> start;
            case "latest" -> end;
            default -> Long.parseLong(words);
        };
    }

    @Override
    public Document schema() {
        return out -> {
            out.text("type", "string");
            out.text("pattern", FORM);
        };
    }
}
