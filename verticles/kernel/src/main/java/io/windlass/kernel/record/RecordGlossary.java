package io.windlass.kernel.record;

import io.windlass.kernel.field.Glossary;
import java.util.HashMap;
import java.util.Map;

/** Builds a glossary from the {@link Property#value descriptions} of record components. */
public final class RecordGlossary {
    private final Map<String, String> sentences = new HashMap<>();

    private RecordGlossary() {}

    /**
     * The glossary of a feature's answer records. If a name repeats, its first description wins.
     */
    @SafeVarargs
    public static Glossary of(Class<? extends Record>... answers) {
        RecordGlossary glossary = new RecordGlossary();
        for (Class<? extends Record> answer : answers) {
            glossary.add(Properties.of(answer));
        }
        return new Glossary(Map.copyOf(glossary.sentences));
    }

    private void add(Properties properties) {
        for (ClientProperty property : properties.all()) {
            sentences.putIfAbsent(property.name(), property.about().value());
            ClientForm form = property.form() instanceof ListForm list ? list.item() : property.form();
            if (form instanceof RecordForm record) {
                add(record.properties());
            }
        }
    }
}
