package io.windlass.features.queue.http;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.List;

/** A list of receipts, which are longer than the longest name of a topic. */
final class ReceiptsType implements FieldType<List<String>> {
    private static final FieldType<List<String>> TEXTS =
            FieldTypes.list(FieldTypes.words(300), 1_000);

    @Override
    public Read<List<String>> read(String name, Object raw) {
        return TEXTS.read(name, raw);
    }

    @Override
    public Document schema() {
        return TEXTS.schema();
    }
}
