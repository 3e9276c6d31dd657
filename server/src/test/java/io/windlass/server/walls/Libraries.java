package io.windlass.server.walls;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The libraries and the only packages that may use them; unlisted libraries are unrestricted. */
final class Libraries {

    private final String root;

    Libraries(String root) {
        this.root = root;
    }

    List<Wall> walls() {
        return List.of(
                library("MicroRaft", List.of("io.microraft"), "kernel.raft"),
                library("Chronicle", List.of("net.openhft"), "edge.disk", "perf"),
                library("Vert.x", List.of("io.vertx"), "edge", "metrics", "server", "perf"),
                library("Netty", List.of("io.netty"), "edge", "metrics", "server", "perf"),
                library("Jackson", List.of("com.fasterxml.jackson"), "edge", "metrics", "server"),
                library("Commons CSV", List.of("org.apache.commons.csv"), "base.csv"),
                library("Commonmark", List.of("org.commonmark"), "server.manual"),
                library(
                        "Hazelcast",
                        List.of("com.hazelcast", "io.vertx.spi.cluster.hazelcast"),
                        "edge.external.hazelcast"),
                library(
                        "Kafka",
                        List.of("org.apache.kafka", "io.vertx.kafka"),
                        "edge.external.kafka",
                        "edge.kafkawire",
                        "metrics.ingest"),
                library("AWS SDK", List.of("software.amazon"), "edge.external.s3"),
                library("Aircompressor", List.of("io.airlift"), "metrics.remote"),
                library(
                        "Angus Mail",
                        List.of("jakarta.mail", "org.eclipse.angus"),
                        "edge.node.outbound",
                        "metrics.alerting.notify"),
                library(
                        "Protocol Buffers",
                        List.of("com.google.protobuf", "io.opentelemetry.proto"),
                        "metrics.ingest",
                        "metrics.api"),
                library("Bouncy Castle", List.of("org.bouncycastle"), "server.admin"),
                library("Prowide", List.of("com.prowidesoftware"), "server.imports"),
                library("OpeningHoursParser", List.of("ch.poole"), "features.places"),
                library("RE2/J", List.of("com.google.re2j"), "metrics.promql"),
                library("Redis", List.of("io.vertx.redis"), "edge.external.redis"));
    }

    /** Whether a class is on the class path of the server. */
    static boolean isPresent(String className) {
        try {
            Class.forName(className, false, Libraries.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    private Wall library(String name, List<String> packages, String... homes) {
        String[] allowed = Stream.of(homes).map(home -> root + "." + home).toArray(String[]::new);
        Predicate<JavaClass> elsewhere = Code.in(allowed).negate();
        return Wall.againstNaming(
                name + " is named only in " + String.join(", ", homes),
                "a port of kernel that " + homes[0] + " implements",
                elsewhere,
                type -> packages.stream().anyMatch(place -> Code.isWithin(type, place)));
    }
}
