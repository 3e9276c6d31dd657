package io.windlass.kernel.feature.contract;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates random raw values from the JSON schemas of fields.
 *
 * @param random the only source of randomness
 * @param known recently valid values, keyed by the example of their field
 */
record SchemaValues(Random random, Map<String, Object> known) {
    private static final int CENTS = 2;

    /** A value that the schema allows, nearly always. */
    Object of(Map<?, ?> schema) {
        if (schema.get("oneOf") instanceof List<?> kinds) {
            // The first kind is the usual one, and lists of that kind alone have to come up too.
            int index = random.nextInt(4) > 0 ? 0 : random.nextInt(kinds.size());
            return of((Map<?, ?>) kinds.get(index));
        }
        if (schema.get("enum") instanceof List<?> words) {
            return words.get(random.nextInt(words.size()));
        }
        return switch (String.valueOf(schema.get("type"))) {
            case "boolean" -> random.nextBoolean();
            case "integer" -> whole(schema);
            case "number" -> new BigDecimal(whole(schema)).add(BigDecimal.valueOf(50, CENTS));
            case "object" ->
                !schema.containsKey("properties")
                        ? Map.of("name", "value")
                        : object((Map<?, ?>) schema.get("properties"), schema.get("required"));
            case "array", "[array, null]" -> list((Map<?, ?>) schema.get("items"));
            default -> text(schema.get("examples"));
        };
    }

    /** The dates that follow {@code text}, if it is a date. */
    static List<String> nextDays(String text) {
        try {
            LocalDate date = LocalDate.parse(text);
            return List.of(date.plusDays(1).toString(), date.plusDays(2).toString());
        } catch (DateTimeException notDate) {
            return List.of();
        }
    }

    private long whole(Map<?, ?> schema) {
        long min = (Long) schema.get("minimum");
        long near = min + random.nextInt(4);
        return near > (Long) schema.get("maximum") || near < min ? min : near;
    }

    private Map<String, Object> object(Map<?, ?> properties, Object required) {
        Map<String, Object> object = new LinkedHashMap<>();
        properties.forEach((name, schema) -> {
            boolean isAllowed = !((Map<?, ?>) schema).containsKey("not");
            if (isAllowed && (((List<?>) required).contains(name) || random.nextBoolean())) {
                object.put((String) name, of((Map<?, ?>) schema));
            }
        });
        // A leg has one of amount, percent and rest, and random shares seldom add up.
        if (properties.containsKey("rest") && random.nextInt(16) > 0) {
            object.keySet().removeAll(List.of("percent", "rest"));
            if (object.containsKey("currency")) {
                object.put("amount", of((Map<?, ?>) properties.get("amount")));
            }
        }
        return object;
    }

    private List<Object> list(Map<?, ?> items) {
        List<Object> list = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            list.add(of(items));
        }
        return list;
    }

    private String text(Object examples) {
        String example = examples instanceof List<?> list ? (String) list.get(0) : "text";
        return random.nextInt(4) == 0
                ? example + random.nextInt(2)
                : known.getOrDefault(example, example).toString();
    }
}
