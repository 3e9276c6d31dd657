package io.windlass.kernel.feature;

import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Glossary;
import java.util.List;

/** A feature that adds its own words to the API reference. */
public interface DocumentedFeature<S> extends Feature<S> {
    /** Descriptions of the request and answer members whose types carry none, and details of routes. */
    default Glossary glossary() {
        return Glossary.EMPTY;
    }

    /** The codes of its own {@link Malformed} answers, for example {@code amount-scale}. */
    default List<String> malformedCodes() {
        return List.of();
    }
}
