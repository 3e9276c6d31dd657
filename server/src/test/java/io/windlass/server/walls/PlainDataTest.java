package io.windlass.server.walls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.windlass.edge.cluster.codec.ValueCodec;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.spi.queue.Unpacker;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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

    /** The relay's envelopes, and what travels in a component of the type Object or Document. */
    private static final List<String> UNDECLARED = List.of(
            "edge.node.routing.Relay$Order",
            "edge.node.routing.Relay$Result",
            "kernel.field.FieldType$Null",
            "features.payment.state.CheckoutView",
            "features.payment.reconciliation.BookQuestion$Entries",
            "features.payment.reconciliation.BookQuestion$Mismatches",
            "features.payment.state.Reconciliation$Shown");

    /** The types of which each node has its own instances. */
    private static final Set<Class<?>> NODE_PARTS =
            Set.of(Feature.class, Endpoint.class, Page.class, RespCommand.class, Unpacker.class);

    private static final Path SHAPES = Path.of("src/test/resources/released/format-3-relayed.txt");
    private static final Pattern OUTSIDE =
            Pattern.compile("java\\.(nio\\.file\\.Files|nio\\.channels\\..*|io\\.\\w*File\\w*"
                    + "|net\\.(\\w*Socket|Inet\\w*|http\\..*)"
                    + "|lang\\.(Thread|Process\\w*|Runtime))");

    private static final JavaClasses CODE = new ClassFileImporter()
            .withImportOption(one -> !one.contains("test") && !one.contains("/perf/"))
            .importPackages("io.windlass");
    private final Set<Type> seen = new HashSet<>();
    private final Set<String> wrong = new TreeSet<>();

    @Test
    void lookupsSurveysAndTheirResultsArePlainData() {
        checkAll();
        assertTrue(seen.size() > 200, seen::toString);
        assertEquals(Set.of(), wrong);
    }

    /** Nodes match records by name and components, so both are a protocol during an upgrade. */
    @Test
    void releasedRecordsKeepTheirNamesAndComponents() throws IOException {
        checkAll();
        Set<String> shapes = new TreeSet<>();
        seen.stream()
                .filter(Class.class::isInstance)
                .flatMap(type -> shapes((Class<?>) type))
                .forEach(shapes::add);
        if (Boolean.getBoolean("windlass.update") && !Files.exists(SHAPES)) {
            Files.write(SHAPES, shapes);
        }
        List<String> listed = Files.readAllLines(SHAPES);
        assertEquals(
                List.of(),
                listed.stream().filter(line -> !shapes.contains(line)).toList(),
                "a release relays these: keep them, and add new records");
    }

    /** A peer can have any record of this server constructed. */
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

    private void checkAll() {
        RELAYED.forEach(type -> check(type, "the relay"));
        UNDECLARED.forEach(name -> check(CODE.get("io.windlass." + name).reflect(), "the relay"));
    }

    private static Stream<String> shapes(Class<?> type) {
        String name = type.getName().replace("io.windlass.", "");
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants()).map(one -> name + " " + ((Enum<?>) one).name());
        }
        if (!type.isRecord()) {
            return Stream.empty();
        }
        List<String> components = Stream.of(type.getRecordComponents())
                .map(one -> one.getName() + " " + one.getGenericType().getTypeName())
                .toList();
        return Stream.of(name + " " + Integer.toHexString(components.hashCode()));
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
        } else if (type.isInterface() && type.getName().startsWith("io.windlass.") && !ValueCodec.isPlain(type)) {
            CODE.stream()
                    .filter(one -> !one.isInterface() && one.isAssignableTo(type))
                    // No request makes a run; it travels in the channel between partitions.
                    .filter(one -> !one.isAssignableTo(RunCommand.class))
                    .forEach(one -> check(one.reflect(), type.getName()));
        } else if (!ValueCodec.isPlain(type)) {
            wrong.add(type.getName() + " in " + owner);
        }
    }
}
