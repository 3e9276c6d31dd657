package io.windlass.metrics.alerting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.metrics.alerting.notify.Receivers;
import io.windlass.metrics.alerting.routing.AlertmanagerConfig;
import io.windlass.metrics.alerting.routing.RouteNode;
import io.windlass.metrics.config.Json;
import io.windlass.metrics.config.Section;
import io.windlass.metrics.promql.series.Labels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/** Random trees of routes give the receivers that the real {@code amtool} names. */
class RoutingIT {
    private static final int RECEIVERS = 20;
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final List<String> VALUES = List.of("x", "y", "xy", "x y", "x,y", "1.5", "'x'");
    private static final List<String> EXPRESSIONS = List.of("x|y", "x.*", ".+", "", "\\d\\.5|y");
    private static final List<String> MATCHERS = List.of(
            "%s=x",
            "%s = \"x,y\"",
            " %s != x y ",
            "%s='x'",
            "%s=\"\"",
            "%s!=\"\"",
            "%s=~x|y",
            "%s =~ \"\\d\\\\.5|x.*\"",
            "%s!~\"x.+\"",
            "{%s!=y, b=~\".*y?\",}",
            "%s!=xy,c!=1.5");

    @TempDir
    Path directory;

    @Seeds(6)
    void anAlertTakesTheRoutesThatItTakesInAlertmanager(long seed) throws Exception {
        Random random = new Random(seed);
        String file = Json.write(Map.of(
                "route",
                Map.of("receiver", "r0", "routes", children(random, 3)),
                "receivers",
                IntStream.range(0, RECEIVERS)
                        .mapToObj(i -> Map.of("name", "r" + i))
                        .toList()));
        Path path = Files.writeString(directory.resolve("alertmanager.yml"), file);
        RouteNode root = AlertmanagerConfig.read(Section.of(Json.tree(file)), new Receivers(Map.of()))
                .root();
        for (int i = 0; i < 8; i++) {
            Map<String, String> labels = new HashMap<>(Map.of("alertname", "A"));
            NAMES.stream().filter(name -> random.nextInt(4) > 0).forEach(name -> labels.put(name, any(random, VALUES)));

            assertEquals(
                    amtool(path, labels),
                    RouteNode.taking(List.of(root), Labels.of(labels)).stream()
                            .map(RouteNode::receiver)
                            .collect(Collectors.joining(",")),
                    labels.toString());
        }
    }

    private static List<Map<String, Object>> children(Random random, int depth) {
        List<Map<String, Object>> children = new ArrayList<>();
        for (int i = depth == 0 ? 0 : depth + random.nextInt(3); i > 0; i--) {
            Map<String, Object> route = new HashMap<>();
            String name = any(random, NAMES);
            switch (random.nextInt(6)) {
                case 0 -> route.put("match", Map.of(name, any(random, VALUES)));
                case 1 -> route.put("match_re", Map.of(name, any(random, EXPRESSIONS) + "|z"));
                default -> route.put("matchers", List.of(any(random, MATCHERS).formatted(name)));
            }
            if (random.nextInt(4) > 0) {
                route.put("receiver", "r" + random.nextInt(RECEIVERS));
            }
            route.put("continue", random.nextInt(3) > 0);
            route.put("routes", children(random, depth - 1));
            children.add(route);
        }
        return children;
    }

    private static String any(Random random, List<String> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static String amtool(Path file, Map<String, String> labels) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("amtool", "config", "routes", "test", "--config.file=" + file));
        labels.forEach((name, value) -> command.add(name + "=\"" + value + "\""));
        Process process = new ProcessBuilder(command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        byte[] errors = process.getErrorStream().readAllBytes();
        assertEquals(0, process.waitFor(), new String(errors, StandardCharsets.UTF_8));
        return output.strip();
    }
}
