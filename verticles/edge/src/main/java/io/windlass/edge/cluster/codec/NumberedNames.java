package io.windlass.edge.cluster.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A resource of this package whose lines are a number, a tab and a name. Further columns are left to tests. */
final class NumberedNames {
    private final Map<Integer, String> names = new HashMap<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    NumberedNames(String resource) {
        try (InputStream file = NumberedNames.class.getResourceAsStream(resource)) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(line -> {
                String[] columns = line.split("\t", -1);
                Integer number = Integer.valueOf(columns[0]);
                names.put(number, columns[1]);
                numbers.put(columns[1], number);
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Optional<String> name(int number) {
        return Optional.ofNullable(names.get(number));
    }

    Optional<Integer> number(String name) {
        return Optional.ofNullable(numbers.get(name));
    }
}
