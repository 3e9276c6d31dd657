package io.windlass.metrics.alerting.template;

import java.util.Map;

/**
 * A struct of Go. Unlike a map, it fails for a field that it lacks.
 *
 * @param json what {@code toJson} writes for it
 */
public record TemplateStruct(Map<String, Object> fields, Object json) {

    Object field(String name) {
        if (!fields.containsKey(name)) {
            throw TemplateTimes.unknown(name);
        }
        return fields.get(name);
    }
}
