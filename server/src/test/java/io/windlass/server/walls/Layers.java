package io.windlass.server.walls;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The layers: which layer may depend on which.
 *
 * <pre>
 *   server
 *   features | metrics   perf sees all of them
 *            | edge
 *   kernel
 *   base
 * </pre>
 */
final class Layers {

    /** The features that share the module {@code platform}, so that Maven cannot keep them apart. */
    private static final Set<String> PLATFORM = Set.of("keys", "users", "webhooks");

    /** The packages and types below the root of a system that other code may name. */
    private static final Set<String> EXPORTED = Set.of(
            // Payments and hotels order transfers, and hotels order payments.
            "features.wallet.orders",
            "features.payment.orders.PaymentOrder",
            "features.payment.state.PaymentOutcome",
            "features.payment.provider.PaymentSettings",
            // The server configures metrics, and connects it with the log and the other
            // nodes.
            "metrics.alerting.Entries",
            "metrics.alerting.notify.NotifierSettings",
            "metrics.alertstore.AlertsFeature",
            "metrics.api.SharedRetention",
            "metrics.ingest.KafkaSamples",
            "metrics.ingest.QueueSamples",
            "metrics.remote.ClusterPeers",
            "metrics.forward.ForwardSettings",
            "metrics.tsdb.SampleTopic");

    private final String root;

    Layers(String root) {
        this.root = root;
    }

    List<Wall> walls() {
        return List.of(
                layer("base", "kernel", "features", "edge", "metrics", "server", "perf"),
                layer("kernel", "features", "edge", "metrics", "server", "perf"),
                layer("features", "edge", "metrics", "server", "perf"),
                layer("edge", "features", "metrics", "server", "perf"),
                layer("metrics", "features", "server", "perf"),
                layer("server", "perf"),
                Wall.againstNaming(
                        "edge.client knows edge.binary and base alone",
                        "a program that uses the client wants nothing of the node: pass it in",
                        Code.in(root + ".edge.client"),
                        this::isForeignToTheClient),
                new Wall(
                        "packages are free of cycles",
                        "move what both need down, or let the lower one declare a port",
                        this::cycles),
                Wall.perClass(
                        "keys, users and webhooks know no other feature",
                        "declare a port in kernel and let server join the two",
                        type -> PLATFORM.contains(feature(type)),
                        this::otherFeatures),
                Wall.perClass(
                        "others name only the root of a system and what it exports",
                        "a method of its root package, or a line in Layers.EXPORTED with a reason",
                        type -> true,
                        this::unexportedTypes));
    }

    private Wall layer(String layer, String... above) {
        List<String> hidden = Stream.of(above).map(name -> root + "." + name).toList();
        return Wall.againstNaming(
                layer + " does not know " + String.join(", ", above),
                "declare a port in kernel and let server join the two",
                Code.in(root + "." + layer),
                name -> hidden.stream().anyMatch(place -> Code.isWithin(name, place)));
    }

    private boolean isForeignToTheClient(String name) {
        return Code.isWithin(name, root)
                && Stream.of("edge.client", "edge.binary", "base")
                        .noneMatch(place -> Code.isWithin(name, root + "." + place));
    }

    private Stream<String> cycles(JavaClasses classes) {
        return slices()
                .matching(root + ".(**)")
                .should()
                .beFreeOfCycles()
                .allowEmptyShould(true)
                .evaluate(classes)
                .getFailureReport()
                .getDetails()
                .stream();
    }

    private Stream<String> otherFeatures(JavaClass type) {
        String from = feature(type);
        return type.getDirectDependenciesFromSelf().stream()
                .filter(d -> isOther(from, feature(d.getTargetClass())))
                .map(d -> d.getDescription());
    }

    private Stream<String> unexportedTypes(JavaClass type) {
        String own = Systems.of(belowRoot(type.getName()));
        return type.getDirectDependenciesFromSelf().stream()
                .filter(d -> isUnexported(own, d.getTargetClass().getBaseComponentType()))
                .map(d -> d.getDescription());
    }

    private boolean isUnexported(String from, JavaClass target) {
        String name = belowRoot(target.getName()).replace('$', '.');
        String system = Systems.of(name);
        return !system.isEmpty()
                && !system.equals(from)
                && !system.equals(belowRoot(target.getPackageName()))
                && EXPORTED.stream().noneMatch(place -> Code.isWithin(name, place));
    }

    private String belowRoot(String name) {
        return name.startsWith(root + ".") ? name.substring(root.length() + 1) : "";
    }

    private static boolean isOther(String from, String to) {
        return !to.isEmpty() && !from.equals(to);
    }

    /** The feature a class belongs to; empty outside the features. */
    private String feature(JavaClass type) {
        String place = root + ".features.";
        String name = type.getBaseComponentType().getPackageName();
        return name.startsWith(place) ? name.substring(place.length()).split("\\.", 2)[0] : "";
    }
}
