package io.windlass.server.walls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.windlass.edge.cluster.codec.ValueCodec;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.RespCommand;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Survey;
import io.windlass.kernel.spi.queue.Unpacker;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Whatever is relayed between nodes can be encoded, also in the branches that no request of a test
 * takes.
 */
class PlainDataTest {
    private static final List<Class<?>> RELAYED =
            List.of(Lookup.class, Survey.class, SharedTable.class, Origin.class);

    /** The types of which each node has its own instances. */
    private static final Set<Class<?>> NODE_PARTS =
            Set.of(Feature.class, Endpoint.class, Page.class, RespCommand.class, Unpacker.class);

    private final JavaClasses code =
            new ClassFileImporter()
                    .withImportOption(one -> !one.contains("test") && !one.contains("/perf/"))
                    .importPackages("io.windlass");
    private final Set<Type> seen = new HashSet<>();
    private final Set<String> wrong = new TreeSet<>();

    @Test
    void lookupsSurveysAndTheirResultsArePlainData() {
        RELAYED.forEach(type -> check(type, "the relay"));

        assertTrue(seen.size() > 200, seen::toString);
        assertEquals(Set.of(), wrong);
    }

    private void check(Type type, String owner) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            check(generic.getRawType(), owner);
            arguments(generic).forEach(argument -> check(argument, owner));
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

    private void checkClass(Class<?> type, String owner) {
        if (type.isRecord()) {
            Stream.of(type.getRecordComponents())
                    .forEach(component -> check(component.getGenericType(), type.getName()));
            Stream.of(type.getGenericInterfaces())
                    .filter(ParameterizedType.class::isInstance)
                    .flatMap(one -> arguments((ParameterizedType) one))
                    .forEach(result -> check(result, type.getName()));
        } else if (type.isInterface()
                && type.getName().startsWith("io.windlass.")
                && !ValueCodec.isPlain(type)) {
            code.stream()
                    .filter(one -> !one.isInterface() && one.isAssignableTo(type))
                    .forEach(one -> check(one.reflect(), type.getName()));
        } else if (!ValueCodec.isPlain(type)) {
            wrong.add(type.getName() + " in " + owner);
        }
    }
}
