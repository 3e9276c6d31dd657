package io.windlass.edge.request;

import io.windlass.edge.json.JsonScanner;
import io.windlass.edge.json.JsonValues;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.packed.ItemTexts;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads the members of a JSON object directly into an endpoint's field array, without building a
 * tree or a map.
 */
final class BodyFields {
    private final int[] places;
    private final String[] names;
    private final byte[][] quoted;

    /** The indexes of the path parameters that the body may repeat, by name. */
    private final Map<String, Integer> repeatable = new HashMap<>();

    private BodyFields(List<Field<?>> fields, Predicate<Field<?>> isMember) {
        places = IntStream.range(0, fields.size())
                .filter(i -> isMember.test(fields.get(i)))
                .toArray();
        names = IntStream.of(places).mapToObj(i -> fields.get(i).name()).toArray(String[]::new);
        quoted = Arrays.stream(names).map(JsonScanner::quoted).toArray(byte[][]::new);
    }

    /** The fields of the body among all fields of an endpoint. */
    static BodyFields ofBody(List<Field<?>> fields) {
        return new BodyFields(fields, field -> field.place() == Field.Place.BODY);
    }

    /** The same for a PUT, which takes a document back with the ids of its path. */
    static BodyFields ofDocument(List<Field<?>> fields) {
        BodyFields body = ofBody(fields);
        fields.stream()
                .filter(field -> field.place() == Field.Place.PATH)
                .forEach(field -> body.repeatable.put(field.name(), fields.indexOf(field)));
        return body;
    }

    private boolean repeats(String name, Object value, Object[] raws) {
        return repeatable.containsKey(name) && value.equals(raws[repeatable.get(name)]);
    }

    /** All fields, for protocols that also send path and query parameters as members. */
    static BodyFields ofAll(List<Field<?>> fields) {
        return new BodyFields(fields, field -> true);
    }

    /**
     * Reads the members of the current object.
     *
     * @param raws gets the values, each at the index of its field
     * @return the first member that has no field
     */
    Optional<String> read(JsonValues in, Object[] raws) throws IOException {
        Optional<String> unknown = Optional.empty();
        int guess = 0;
        for (Optional<String> name = in.nextName(); name.isPresent(); name = in.nextName()) {
            int found = find(name.get(), guess);
            Object value = in.value();
            if (found < 0) {
                unknown = unknown.isPresent() || repeats(name.get(), value, raws) ? unknown : name;
            } else if (raws[places[found]] == null) {
                raws[places[found]] = value;
                guess = found + 1;
            } else {
                in.trouble("the member " + name.get() + " is duplicated");
            }
        }
        return unknown;
    }

    /** Scans an object into {@code texts}; false unless it has only short strings, each for another field. */
    boolean scan(JsonScanner in, ItemTexts texts) {
        int guess = 0;
        for (char opener = '{'; in.takes(opener); opener = ',') {
            int tried = 0;
            while (!in.name(quoted[guess])) {
                guess = next(guess);
                if (++tried == quoted.length) {
                    return false;
                }
            }
            if (texts.isSet(places[guess]) || !in.takes(':') || !scanValue(in, texts, places[guess])) {
                return false;
            }
            if (in.takes('}')) {
                return true;
            }
            guess = next(guess);
        }
        return false;
    }

    private static boolean scanValue(JsonScanner in, ItemTexts texts, int field) {
        if (texts.object().isPresent()) {
            return texts.object().get().field() != field && in.text(texts, field);
        }
        return in.sees('{') ? in.object(texts, field) : in.text(texts, field);
    }

    private int next(int field) {
        return field + 1 < places.length ? field + 1 : 0;
    }

    /** Copies the current item's strings into {@code raws}. */
    void take(ItemTexts texts, Object[] raws) {
        for (int place : places) {
            if (texts.isSet(place)) {
                raws[place] = texts.view(place).toString();
            }
        }
    }

    /** Copies parsed {@code members} into {@code raws}; returns the first unknown name. */
    Optional<String> take(Map<String, Object> members, Object[] raws) {
        Optional<String> unknown = Optional.empty();
        for (Map.Entry<String, Object> member : members.entrySet()) {
            int found = find(member.getKey(), 0);
            if (found >= 0) {
                raws[places[found]] = member.getValue();
            } else if (unknown.isEmpty() && !repeats(member.getKey(), member.getValue(), raws)) {
                unknown = Optional.of(member.getKey());
            }
        }
        return unknown;
    }

    /**
     * Finds {@code name}, starting at {@code guess}: most clients send fields in the documented
     * order.
     */
    private int find(String name, int guess) {
        for (int i = 0; i < names.length; i++) {
            int at = guess + i < names.length ? guess + i : guess + i - names.length;
            if (names[at].equals(name)) {
                return at;
            }
        }
        return -1;
    }
}
