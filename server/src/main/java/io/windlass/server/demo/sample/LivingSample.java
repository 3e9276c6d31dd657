package io.windlass.server.demo.sample;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.http.pages.Resources;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** The sample on one node. A system that fails does not keep the others from their turn. */
public final class LivingSample {
    private static final Duration TICK = Duration.ofSeconds(1);

    private final List<JsonObject> systems;
    private final JsonArray served;
    private final SampleSteps steps;
    private final ProgressBar bar;
    private final List<JsonObject> loaded = new ArrayList<>();

    /**
     * The result for one system.
     *
     * @param state {@code loaded}, {@code removed}, {@code off}, {@code skipped} or
     *     {@code failed}
     * @param detail its content, the remains, or the reason
     */
    public record Part(String system, String state, String detail) {
        public boolean hasFailed() {
            return state.equals("failed");
        }
    }

    /** Asks the node for its systems. */
    public LivingSample(NodeApi node, ProgressBar bar) throws IOException {
        JsonObject content = new JsonObject(Buffer.buffer(Resources.read("/sample/sample.json")));
        this.systems = ApiForms.objects(content, "systems");
        JsonArray all =
                new JsonArray(systems.stream().map(one -> one.getValue("name")).toList());
        this.served = node.send("GET", "/v1/info", Buffer.buffer()).getJsonArray("systems", all);
        Placeholders values = new Placeholders(content.getJsonObject("values"));
        values.put("run", UUID.randomUUID().toString().split("-", 2)[0]);
        this.steps = new SampleSteps(node, values);
        this.bar = bar;
    }

    /** Creates all that is missing. */
    public List<Part> load() {
        List<Part> parts = new ArrayList<>();
        for (JsonObject system : systems) {
            parts.add(send(system, "load", "loaded", "has"));
            if (parts.get(parts.size() - 1).state.equals("loaded")) {
                loaded.add(system);
            }
            bar.show("load", parts.size(), systems.size());
        }
        return parts;
    }

    /** Sends the traffic of the loaded systems, a round in each second. */
    public void live(int seconds) throws IOException {
        long next = System.nanoTime();
        for (int tick = 0; tick < seconds; tick++) {
            LockSupport.parkNanos(next - System.nanoTime());
            next = System.nanoTime() + TICK.toNanos();
            steps.tick(tick);
            for (JsonObject system : loaded) {
                steps.send(system.getJsonArray("live", new JsonArray()));
            }
            bar.show("live", tick + 1L, seconds);
        }
    }

    /** Removes all that can be removed, the wallet last: refunds go to its accounts. */
    public List<Part> remove() {
        List<Part> parts = new ArrayList<>();
        for (int i = systems.size() - 1; i >= 0; i--) {
            parts.add(send(systems.get(i), "remove", "removed", "stays"));
            bar.show("remove", parts.size(), systems.size());
        }
        Collections.reverse(parts);
        return parts;
    }

    private Part send(JsonObject system, String list, String state, String detail) {
        String name = system.getString("name");
        if (!served.contains(name)) {
            return new Part(name, "off", "the setting systems leaves it out");
        }
        try {
            return steps.send(system.getJsonArray(list, new JsonArray()))
                    ? new Part(name, state, system.getString(detail))
                    : new Part(name, "skipped", system.getString(list + "_skipped", "not loaded"));
        } catch (IOException e) {
            return new Part(name, "failed", e.getMessage());
        } catch (UncheckedIOException e) {
            return new Part(name, "failed", e.getCause().getMessage());
        }
    }
}
