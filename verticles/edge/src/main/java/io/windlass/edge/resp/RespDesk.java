package io.windlass.edge.resp;

import io.windlass.edge.access.Caller;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Permission;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.RespFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.RunService;
import io.windlass.kernel.protocol.RespCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Dispatches the Redis commands of one feature. Any thread.
 *
 * @param feature the feature that owns the commands
 * @param system its name in grants
 * @param commands the commands by name
 * @param service executes them
 */
record RespDesk<S>(RespFeature<S> feature, String system, Map<String, RespCommand<S>> commands, RunService service) {
    /** The desks of all features by the names of their commands. */
    static Map<String, RespDesk<?>> of(List<Feature<?>> features, RunService service) {
        Map<String, RespDesk<?>> desks = new HashMap<>();
        for (Feature<?> feature : features) {
            if (feature instanceof RespFeature<?> resp) {
                RespDesk<?> desk = of(resp, service);
                desk.commands.keySet().forEach(name -> desks.put(name, desk));
            }
        }
        return Map.copyOf(desks);
    }

    private static <S> RespDesk<S> of(RespFeature<S> feature, RunService service) {
        Map<String, RespCommand<S>> commands =
                feature.respCommands().stream().collect(Collectors.toUnmodifiableMap(RespCommand::name, one -> one));
        return new RespDesk<>(feature, feature.access().system(), commands, service);
    }

    Optional<RespCommand<S>> find(String name) {
        return Optional.ofNullable(commands.get(name));
    }

    /** The error for a request to one of these commands that {@code caller} has no right to. */
    Optional<String> refusal(Caller caller, RespRequest request) {
        RespCommand<S> command = commands.get(request.name());
        if (!caller.principal().may(system, command.access(), "")) {
            Optional<String> refusal = refusal(caller, command.access(), command.keys(request.arguments()));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        List<String> sources = command.sources(request.arguments());
        return sources.isEmpty() ? Optional.empty() : refusal(caller, Scope.READ, sources);
    }

    private Optional<String> refusal(Caller caller, Scope action, List<String> keys) {
        Principal principal = caller.principal();
        if (principal.may(system, action, keys)) {
            return Optional.empty();
        }
        return Optional.of(
                caller.lacksKey()
                        ? RespErrors.NO_KEY
                        : "NOPERM "
                                + Permission.lacks(principal, system, action, keys)
                                        .replaceAll("[^ -~]", "?"));
    }

    /** Submits write commands. */
    void submit(List<Read<Verb.Demand<S>>> demands, Consumer<List<Reply>> onReplies) {
        Optional<PackedWrites<S>> packed = PackedWrites.of(feature, demands);
        if (packed.isPresent()) {
            service.callPacked(
                    feature, packed.get(), () -> onReplies.accept(packed.get().replies()));
            return;
        }
        service.submitAll(
                feature,
                demands.stream()
                        .map(read -> read.then(demand -> Read.good((Verb.Intent<S>) demand)))
                        .toList(),
                onReplies);
    }

    /** Executes one multi-step write. */
    void run(Plan<S> plan, Consumer<List<Reply>> onReplies) {
        service.run(feature, plan, reply -> onReplies.accept(List.of(reply)));
    }

    /** Executes single-partition queries. */
    void ask(List<Read<Verb.Demand<S>>> demands, Freshness freshness, Consumer<List<Reply>> onReplies) {
        service.askAll(
                feature,
                demands.stream()
                        .map(read -> read.then(demand -> Read.good((Verb.Inquiry<S>) demand)))
                        .toList(),
                freshness,
                onReplies);
    }
}
