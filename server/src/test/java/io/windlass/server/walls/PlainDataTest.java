package io.windlass.server.walls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.spi.queue.Unpacker;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Whatever is relayed between nodes can be encoded, also in the branches that no request of a test
 * takes.
 */
class PlainDataTest {
    private static final List<Class<?>> RELAYED = List.of(Lookup.class, Survey.class, SharedTable.class, Origin.class);

    private static final List<Class<?>> PLAIN = List.of(
            String.class,
            Long.class,
            Integer.class,
            Boolean.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            LocalDate.class,
            ByteBuffer.class,
            Optional.class,
            List.class,
            Set.class,
            Map.class,
            Enum.class,
            Answer.class,
            Document.class);

    /** The types of which each node has its own instances. */
    private static final Set<Class<?>> NODE_PARTS =
            Set.of(Feature.class, Endpoint.class, Page.class, RespCommand.class, Unpacker.class);

    /** The last number that 0.5.0 has. */
    private static final int LAST_RELEASED = 1371;

    private static final Pattern OUTSIDE =
            Pattern.compile("java\\.(nio\\.file\\.Files|nio\\.channels\\..*|io\\.\\w*File\\w*"
                    + "|net\\.(\\w*Socket|Inet\\w*|http\\..*)"
                    + "|lang\\.(Thread|Process\\w*|Runtime))");

    private static final JavaClasses CODE = Code.ofWindlass();
    private final Set<Type> seen = new HashSet<>();
    private final Set<String> wrong = new TreeSet<>();

    @Test
    void lookupsSurveysAndTheirResultsArePlainData() throws IOException {
        checkAll();
        assertTrue(seen.size() > 200, seen::toString);
        assertEquals(Set.of(), wrong);
    }

    /**
     * A type that travels only in a component of the type Object, or as the document of a page, cannot be found here:
     * append its number and name by hand.
     */
    @Test
    void relayedTypesKeepTheirNumbersAndComponents() throws IOException {
        RelayedRegistry registry = checkAll();
        registry.add(seen.stream().filter(Class.class::isInstance).map(type -> (Class<?>) type));

        List<String> breaks = registry.breaks(LAST_RELEASED);
        assertTrue(breaks.isEmpty(), () -> "in relayed-types.tsv:\n" + String.join("\n", breaks));
        if (Boolean.getBoolean("windlass.update")) {
            Files.write(RelayedRegistry.FILE, registry.text());
        }
        List<String> listed = Files.readAllLines(RelayedRegistry.FILE);
        assertEquals(
                List.of(),
                registry.text().stream().filter(line -> !listed.contains(line)).toList(),
                "-Dwindlass.update=true numbers new types and follows moves in relayed-types.tsv");
    }

    @Test
    void aMoveOrARenamedComponentIsHarmlessAndAChangeOfComponentsIsNot() {
        record Pair(long low, long high) {}
        Function<String, RelayedRegistry> of = text -> new RelayedRegistry(List.of(text), Stream.of(Pair.class));
        String line = of.apply("1\t" + Pair.class.getName()).text().get(0);

        RelayedRegistry moved = of.apply(line.replace(".walls.", ".elsewhere.").replace("low", "least"));
        assertEquals(List.of(), moved.breaks(1));
        assertEquals(List.of(line), moved.text());
        assertEquals(
                1, of.apply(line.replace("low\thigh", "high\tlow")).breaks(1).size());
        assertEquals(1, of.apply(line.replace("Pair\t", "Pair\t0")).breaks(1).size());
        assertEquals(1, of.apply(line.replace("Pair", "Gone")).breaks(1).size());
    }

    @Test
    void aReleasedRecordGainsComponentsOnlyAtItsEndAndForTheNextFormat() {
        record Released(long id) {}
        record Grown(long id, @Since(6) String note) {}
        record Unmarked(long id, @Since(6) String note, int size) {}
        record Backdated(long id, @Since(5) String note) {}
        record Inserted(@Since(6) String note, long id) {}
        record Withheld(@Since(6) long id) {}
        String name = Released.class.getName();
        String line = new RelayedRegistry(List.of("1\t" + name), Stream.of(Released.class))
                .text()
                .get(0);

        for (Class<?> type : List.of(Grown.class, Unmarked.class, Backdated.class, Inserted.class, Withheld.class)) {
            var registry = new RelayedRegistry(List.of(line.replace(name, type.getName())), Stream.of(type));
            assertEquals(type == Grown.class, registry.breaks(1).isEmpty(), type.getName());
        }
    }

    /** A peer can have any numbered record constructed. */
    @Test
    void noConstructorOfARecordReachesFilesSocketsOrThreads() {
        assertEquals(
                List.of(),
                CODE.stream()
                        .filter(JavaClass::isRecord)
                        .flatMap(type -> type.getConstructors().stream())
                        .flatMap(constructor -> constructor.getCallsFromSelf().stream())
                        .filter(call ->
                                OUTSIDE.matcher(call.getTargetOwner().getName()).matches())
                        .map(JavaCall::getDescription)
                        .toList());
    }

    private RelayedRegistry checkAll() throws IOException {
        RelayedRegistry registry = new RelayedRegistry(
                Files.readAllLines(RelayedRegistry.FILE),
                CODE.stream().filter(type -> type.isRecord() || type.isEnum()).map(JavaClass::reflect));
        Stream.concat(RELAYED.stream(), registry.types()).forEach(type -> check(type, "the relay"));
        return registry;
    }

    private static boolean isPlain(Class<?> type) {
        return PLAIN.stream().anyMatch(plain -> plain.isAssignableFrom(type));
    }

    private void check(Type type, String owner) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            check(generic.getRawType(), owner);
            arguments(generic).forEach(argument -> check(argument, owner));
        } else if (type instanceof WildcardType wildcard) {
            check(wildcard.getUpperBounds()[0], owner);
        } else if (type instanceof Class<?> raw
                && !raw.isPrimitive()
                && !NODE_PARTS.contains(raw)
                && raw != Object.class
                && raw != Void.class) {
            checkClass(raw, owner);
        }
    }

    /** The argument for a parameter named S is the state of a feature, which stays where it is. */
    private static Stream<Type> arguments(ParameterizedType generic) {
        var parameters = ((Class<?>) generic.getRawType()).getTypeParameters();
        return IntStream.range(0, parameters.length)
                .filter(i -> !parameters[i].getName().equals("S"))
                .mapToObj(i -> generic.getActualTypeArguments()[i]);
    }

    /** The type arguments of all its interfaces, also of inherited ones. */
    private static Stream<Type> results(Class<?> type) {
        return Stream.concat(
                Stream.of(type.getGenericInterfaces())
                        .filter(ParameterizedType.class::isInstance)
                        .flatMap(one -> arguments((ParameterizedType) one)),
                Stream.of(type.getInterfaces()).flatMap(PlainDataTest::results));
    }

    private void checkClass(Class<?> type, String owner) {
        if (type.isRecord()) {
            Stream.of(type.getRecordComponents())
                    .forEach(component -> check(component.getGenericType(), type.getName()));
            results(type).forEach(result -> check(result, type.getName()));
        } else if (type.isInterface() && type.getName().startsWith("io.windlass.") && !isPlain(type)) {
            CODE.stream()
                    .filter(one -> !one.isInterface() && one.isAssignableTo(type))
                    // No request makes a run; it travels in the channel between partitions.
                    .filter(one -> !one.isAssignableTo(RunCommand.class))
                    .forEach(one -> check(one.reflect(), type.getName()));
        } else if (!isPlain(type)) {
            wrong.add(type.getName() + " in " + owner);
        }
    }
}
