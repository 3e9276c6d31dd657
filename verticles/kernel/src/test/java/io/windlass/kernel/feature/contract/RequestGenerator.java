package io.windlass.kernel.feature.contract;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Command;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Generates random valid requests for any endpoint from its declared fields alone.
 *
 * <p>Texts come from a small pool, the examples of all the feature's fields and simple variations
 * of them, so that requests refer to each other's ids. Some requests reuse the subject of a
 * recently accepted one: fields with the same example get the same values, and other fields get
 * values from other requests.
 */
public final class RequestGenerator {
    private static final int OTHER_TENANT = 7;
    private static final int TRIES = 16;

    /** Many tries, since a random list of several objects is seldom valid. */
    private static final int VALUE_TRIES = 100;

    private static final int ACCEPTED_MAX = 8;
    private final Random random;
    private final SchemaValues values;
    private final Set<String> examples = new LinkedHashSet<>();
    private final Map<Field<?>, List<String>> pools = new HashMap<>();
    private final Map<String, List<String>> made = new HashMap<>();
    private final List<Map<String, Object>> accepted = new ArrayList<>();
    private Map<String, Object> newest = Map.of();

    /** A generator of requests to this feature. */
    public RequestGenerator(Feature<?> feature, long seed) {
        this.random = new Random(seed);
        this.values = new SchemaValues(random, Map.of());
        feature.endpoints().forEach(one -> one.fields().forEach(this::learnItem));
        for (Endpoint<?> endpoint : feature.endpoints()) {
            endpoint.fields().stream().filter(RequestGenerator::isText).forEach(this::learn);
        }
    }

    /** Raw values by field name, each valid for its field. */
    public Map<String, Object> raw(Endpoint<?> endpoint) {
        Map<String, Object> before =
                accepted.isEmpty() || random.nextInt(3) > 0 ? Map.of() : accepted.get(random.nextInt(accepted.size()));
        Map<String, Object> values = new LinkedHashMap<>();
        newest = new HashMap<>();
        for (Field<?> field : endpoint.fields()) {
            boolean optional = field.presence() == Field.Presence.OPTIONAL;
            if (!optional || random.nextBoolean()) {
                Object known = before.isEmpty() ? null : known(before, field);
                boolean isSame = known != null
                        && !endpoint.id().equals(Optional.of(field))
                        && field.read(known) instanceof Read.Good<?>;
                Object value = isSame ? known : value(field);
                values.put(field.name(), value);
                newest.put(field.example(), value);
            }
        }
        return values;
    }

    /** A field's value from an accepted request, or else a value from other requests. */
    private Object known(Map<String, Object> before, Field<?> field) {
        Map<String, Object> other = accepted.get(random.nextInt(accepted.size()));
        List<Object> values = List.copyOf(other.values());
        return before.getOrDefault(field.example(), values.get(random.nextInt(values.size())));
    }

    /**
     * Marks the newest request as accepted, so that later ones may reuse its subject with new ids.
     */
    void accepted() {
        if (newest.isEmpty()) {
            return;
        }
        accepted.add(newest);
        if (accepted.size() > ACCEPTED_MAX) {
            accepted.remove(0);
        }
    }

    /** Texts that fields of the feature may have. */
    List<String> texts() {
        Set<String> texts = new LinkedHashSet<>();
        examples.forEach(example -> texts.addAll(variations(example)));
        return List.copyOf(texts);
    }

    /** A request that was read, mostly of tenant 0. */
    public Request request(Endpoint<?> endpoint, SharedTable shared) {
        int tenant = random.nextInt(8) == 0 ? OTHER_TENANT : 0;
        Read<Request> read = ReadRequest.read(tenant, shared, endpoint.fields(), raw(endpoint));
        if (read instanceof Read.Bad<Request> bad) {
            throw new AssertionError("a field refuses what it took before: " + bad.why());
        }
        return ((Read.Good<Request>) read).value();
    }

    /**
     * Generates a command as a client could send it, sometimes as if there were two partitions;
     * empty if no combination of field values was valid.
     */
    public <S> Optional<Command<S>> command(Endpoint<S> endpoint, Verb.Submit<S> verb, SharedTable shared) {
        for (int i = 0; i < TRIES; i++) {
            Read<Verb.Intent<S>> read = verb.reader().read(request(endpoint, shared));
            if (read instanceof Read.Good<Verb.Intent<S>> good) {
                Verb.Intent<S> intent = good.value();
                boolean isAcross = intent.across().isPresent() && random.nextInt(4) == 0;
                return Optional.of(isAcross ? intent.across().get().apply(RequestGenerator::place) : intent.command());
            }
        }
        return Optional.empty();
    }

    /**
     * Remembers the ids that the feature generated in an answer, so that later requests can use
     * them.
     */
    public void learn(Endpoint<?> endpoint, Document answer) {
        Set<String> sent = new HashSet<>();
        endpoint.fields().forEach(field -> sent.add(field.name()));
        Members.of(answer).forEach((name, value) -> {
            if (name.endsWith("_id") && !sent.contains(name)) {
                made.computeIfAbsent(name, first -> new ArrayList<>()).add(value.toString());
            }
        });
    }

    /** The partition of an id, as if there were two; the run receives the messages to both. */
    static int place(String id) {
        return LiveRun.PARTITION + (id.length() & 1);
    }

    private Object value(Field<?> field) {
        List<String> known = made.getOrDefault(field.name(), List.of());
        if (!known.isEmpty() && random.nextInt(4) > 0) {
            int newest = Math.min(known.size(), 4);
            return known.get(known.size() - 1 - random.nextInt(newest));
        }
        for (int i = 0; i < VALUE_TRIES; i++) {
            Object candidate = candidate(field);
            if (field.read(candidate) instanceof Read.Good<?>) {
                return candidate;
            }
        }
        throw new AssertionError("the field " + field.name() + " takes none of its own kind");
    }

    private Object candidate(Field<?> field) {
        Map<String, Object> schema = Members.of(field.type().schema());
        if (schema.get("enum") instanceof List<?> words) {
            return words.get(random.nextInt(words.size()));
        }
        if (field.place() != Field.Place.BODY) {
            return pooled(field);
        }
        return switch (String.valueOf(schema.get("type"))) {
            case "object" -> schema.containsKey("properties") ? values.of(schema) : someTexts();
            case "[object, null]" -> someTexts();
            case "array", "[array, null]" -> list(field, schema);
            case "number" -> isSigned(schema) ? signed(field, schema) : values.of(schema);
            case "boolean", "integer" -> values.of(schema);
            default -> pooled(field);
        };
    }

    private static boolean isSigned(Map<String, Object> schema) {
        return schema.get("minimum") instanceof Long min && min < 0;
    }

    /** Draws a signed value: values near the minimum, the south pole, would never match a query. */
    private Object signed(Field<?> field, Map<String, Object> schema) {
        return random.nextBoolean() ? new BigDecimal(field.example()) : values.of(schema);
    }

    private Object list(Field<?> field, Map<String, Object> schema) {
        Map<String, Object> last = accepted.isEmpty() ? Map.of() : accepted.get(accepted.size() - 1);
        if (schema.get("items") instanceof Map<?, ?> item
                && (item.containsKey("properties") || item.containsKey("oneOf") || item.containsKey("minimum"))) {
            return new SchemaValues(random, last).of(schema);
        }
        // One unknown name can refuse a whole list, so half of them have only their own example.
        int count = random.nextInt(examples.size());
        return item(field)
                .filter(any -> count % 2 == 1)
                .map(List::of)
                .orElseGet(() -> List.copyOf(examples).subList(0, count));
    }

    private Map<String, Object> someTexts() {
        Map<String, Object> texts = new HashMap<>();
        int count = random.nextInt(3);
        for (int i = 0; i < count; i++) {
            texts.put("name" + random.nextInt(3), "value" + random.nextInt(3));
        }
        return texts;
    }

    private String pooled(Field<?> field) {
        List<String> pool = pools.computeIfAbsent(field, this::pool);
        return random.nextBoolean() ? field.example() : pool.get(random.nextInt(pool.size()));
    }

    private List<String> pool(Field<?> field) {
        Set<String> candidates = new LinkedHashSet<>(examples);
        String example = field.example();
        candidates.addAll(variations(example));
        candidates.addAll(SchemaValues.nextDays(example));
        candidates.add("0");
        candidates.add("9223372036854775807");
        candidates.add("group:" + example);
        candidates.add(example + "\u00e9");
        candidates.add("0190163D-8694-739B-AEA5-966C26F8AD91");
        List<String> pool = new ArrayList<>();
        for (String candidate : candidates) {
            if (field.read(candidate) instanceof Read.Good<?>) {
                pool.add(candidate);
            }
        }
        return pool;
    }

    private static List<String> variations(String example) {
        return List.of(example, example + "1", "1" + example, example.substring(0, example.length() - 1));
    }

    private void learn(Field<?> field) {
        examples.add(field.example());
    }

    /** Learns from the example of a list of texts, such as {@code ["one"]}. */
    private void learnItem(Field<?> field) {
        item(field).ifPresent(examples::add);
    }

    private static Optional<String> item(Field<?> field) {
        return Optional.of(field.example())
                .filter(example -> example.startsWith("[\"") && example.endsWith("\"]"))
                .map(example -> example.substring(2, example.length() - 2));
    }

    private static boolean isText(Field<?> field) {
        Map<String, Object> schema = Members.of(field.type().schema());
        return "string".equals(schema.get("type")) && !schema.containsKey("enum");
    }
}
