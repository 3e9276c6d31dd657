package io.windlass.server.walls;

import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.record.Kinds;
import io.windlass.kernel.record.Since;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of {@code relayed-types.tsv}: number, name, a hash of the types of the components, and their names. The
 * hash has the numbers of our types, so no move or rename changes it. A line leaves out the components that were
 * appended for the next format.
 */
final class RelayedRegistry {
    static final Path FILE =
            Path.of("../verticles/edge/src/main/resources/io/windlass/edge/cluster/codec/relayed-types.tsv");

    /** Stands in place of the name of a type that no node sends any more, and keeps its number taken. */
    private static final String RETIRED = "-";

    private static final int NEXT_FORMAT = FormatFeature.NEWEST;

    private static final Pattern OWN_TYPE = Pattern.compile("io\\.windlass\\.[\\w.$]+");

    private final Map<String, Class<?>> code = new TreeMap<>();
    private final List<Line> lines = new ArrayList<>();

    private record Line(int number, String name, String hash, List<String> components) {
        static Line parse(String text) {
            List<String> columns = List.of(text.split("\t", -1));
            return new Line(
                    Integer.parseInt(columns.get(0)),
                    columns.get(1),
                    columns.stream().skip(2).findFirst().orElse(""),
                    columns.stream().skip(3).toList());
        }

        String text() {
            return String.join("\t", "" + number, name, hash, String.join("\t", components))
                    .strip();
        }

        /** A component may get a new name, but not that of another: the two would have changed places. */
        boolean admits(Line now) {
            return hash.isEmpty()
                    || (hash.equals(now.hash)
                            && components.stream()
                                    .filter(now.components::contains)
                                    .allMatch(one -> components.indexOf(one) == now.components.indexOf(one)));
        }
    }

    /** Reads the lines, and follows each type that has moved to the only new place with its simple name. */
    RelayedRegistry(List<String> text, Stream<Class<?>> classes) {
        classes.forEach(type -> names(type).forEach(name -> code.put(name, type)));
        text.forEach(line -> lines.add(Line.parse(line)));
        lines.replaceAll(line -> code.containsKey(line.name) ? line : followed(line));
    }

    private Line followed(Line line) {
        String simple = line.name.substring(line.name.lastIndexOf('.') + 1);
        String system = Stream.of(line.name.split("\\.", -1))
                .limit(line.name.contains(".features.") ? 4 : 3)
                .collect(Collectors.joining("."));
        List<String> places = code.keySet().stream()
                .filter(name -> name.startsWith(system)
                        && name.endsWith("." + simple)
                        && number(name).isEmpty())
                .toList();
        return places.size() == 1 ? new Line(line.number, places.get(0), line.hash, line.components) : line;
    }

    Stream<Class<?>> types() {
        return lines.stream().map(Line::name).filter(code::containsKey).map(code::get);
    }

    /** Gives the next numbers to those that have none. */
    void add(Stream<Class<?>> types) {
        for (String name : types.flatMap(RelayedRegistry::names).sorted().toList()) {
            if (number(name).isEmpty()) {
                lines.add(new Line(lines.size() + 1, name, "", List.of()));
            }
        }
    }

    /** The changes that break a release, whose numbers end at {@code lastReleased}. */
    List<String> breaks(int lastReleased) {
        List<String> breaks = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            if (line.number != i + 1
                    || (!line.name.equals(RETIRED) && number(line.name).orElseThrow() != line.number)) {
                breaks.add(line.name + " must stand once, and have the number of its line");
            } else if (!line.name.equals(RETIRED) && !code.containsKey(line.name)) {
                breaks.add(line.name + " is gone: write its new name, or - if no supported release sends it");
            } else if (line.number <= lastReleased && !line.admits(current(line))) {
                breaks.add(line.name + " is released with other components: keep them, and append with @Since("
                        + NEXT_FORMAT + ")");
            } else if (!added(line).allMatch(one -> since(one) == NEXT_FORMAT && Kinds.absent(one) != null)) {
                breaks.add(line.name + " must have its added components last, each with @Since(" + NEXT_FORMAT + ")");
            }
        }
        return breaks;
    }

    /** The lines as the code has them. */
    List<String> text() {
        return lines.stream().map(this::current).map(Line::text).toList();
    }

    private Line current(Line line) {
        Class<?> type = code.get(line.name);
        if (type == null || type.isEnum()) {
            return line;
        }
        List<RecordComponent> components = Stream.of(type.getRecordComponents())
                .takeWhile(one -> since(one) < NEXT_FORMAT)
                .toList();
        List<String> types = components.stream()
                .map(one -> OWN_TYPE.matcher(one.getGenericType().getTypeName())
                        .replaceAll(own -> "" + number(own.group()).orElse(0)))
                .toList();
        return new Line(
                line.number,
                line.name,
                Integer.toHexString(types.hashCode()),
                components.stream().map(RecordComponent::getName).toList());
    }

    private Stream<RecordComponent> added(Line line) {
        return Stream.ofNullable(code.get(line.name))
                .filter(Class::isRecord)
                .flatMap(type -> Stream.of(type.getRecordComponents()))
                .dropWhile(one -> since(one) < NEXT_FORMAT);
    }

    private static int since(RecordComponent component) {
        Since since = component.getAnnotation(Since.class);
        return since == null ? 1 : since.value();
    }

    /** An enum has the number of its first listed constant. */
    private Optional<Integer> number(String name) {
        String ofConstant = name + "#";
        return lines.stream()
                .filter(line -> line.name.equals(name) || line.name.startsWith(ofConstant))
                .map(Line::number)
                .findFirst();
    }

    private static Stream<String> names(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type.getName())
                : Stream.of(type.getDeclaredFields())
                        .filter(Field::isEnumConstant)
                        .map(constant -> type.getName() + "#" + constant.getName());
    }
}
