package io.windlass.server.walls;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.record.Message;
import io.windlass.server.systems.Features;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Enforces the layers and the packages in which each library may be used. */
class ArchitectureTest {

    private static final JavaClasses WINDLASS = Code.ofWindlass();

    @TestFactory
    Stream<DynamicTest> everyWallStands() {
        Stream<Wall> layers = new Layers(Code.ROOT).walls().stream();
        Stream<Wall> libraries = new Libraries(Code.ROOT).walls().stream();
        return Stream.concat(layers, libraries).map(wall -> Walls.standing(wall, WINDLASS));
    }

    @TestFactory
    Stream<DynamicTest> theListOfQueuesIsTrue() {
        return new Queues(Sources.text(Queues.PAGE)).walls().stream().map(wall -> Walls.standing(wall, WINDLASS));
    }

    @TestFactory
    Stream<DynamicTest> everyLayerIsLookedAt() {
        return Stream.of("base", "kernel", "features", "edge", "metrics", "server")
                .map(layer -> DynamicTest.dynamicTest(layer, () -> assertIsThere(layer)));
    }

    @Test
    void aFeatureHasFewMethods() {
        int methods = Feature.class.getMethods().length;
        assertTrue(methods <= 12, "Feature has " + methods + " methods; instead: an optional interface");
    }

    /** A message that its feature does not list could be logged, but never read again. */
    @Test
    void everyMessageOfASystemIsListedByItsFeature() {
        Set<String> listed = Features.all().stream()
                .flatMap(feature -> Stream.concat(feature.commands().stream(), feature.events().stream()))
                .map(type -> type.name() + " " + type.number())
                .collect(Collectors.toSet());

        List<String> declared = WINDLASS.stream()
                .filter(Code.in(Code.ROOT + ".features", Code.ROOT + ".metrics"))
                .filter(type -> type.isAnnotatedWith(Message.class))
                .map(type -> {
                    Message message = type.getAnnotationOfType(Message.class);
                    return (message.name().isEmpty() ? type.getSimpleName() : message.name()) + " " + message.value();
                })
                .toList();

        assertFalse(declared.isEmpty());
        Walls.assertNoBreach(
                "a feature lists each of its messages",
                declared.stream().filter(name -> !listed.contains(name)).toList());
    }

    /** An errand needs its own outbox, confirmation and check for duplicates. Format 3 stores those of five. */
    @Test
    void aNewMessageToAPartitionGoesOnAChannel() {
        Set<String> released = Set.of("FriendsTimers", "Winners", "TopicPlans", "TransactionTimers", "OutboxTimers");
        Walls.assertNoBreach(
                "only released exchanges are errands; instead: Channels.send",
                WINDLASS.get(Errand.class).getConstructorCallsToSelf().stream()
                        .filter(call -> !released.contains(call.getOriginOwner().getSimpleName()))
                        .map(call -> call.getDescription())
                        .toList());
    }

    @Test
    void theLibraryThatReportsUsageIsNotOnTheClassPath() {
        assertFalse(
                Libraries.isPresent("net.openhft.chronicle.analytics.Analytics"),
                "chronicle-analytics is on the class path; instead: exclude it in the pom");
    }

    private static void assertIsThere(String layer) {
        assertFalse(
                WINDLASS.stream()
                        .filter(Code.in(Code.ROOT + "." + layer))
                        .findAny()
                        .isEmpty(),
                "no class of " + layer + " was read: the walls would stand around nothing");
    }
}
