package io.windlass.edge.node.outbound;

import io.vertx.core.Vertx;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.IdentityProvider;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.EndpointCall;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.field.Read;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Serves the calls of plans to the routes of their own node. Used on event loops.
 *
 * @param provider the issuer of users' JWTs, if any
 */
public record NodeUserRoutes(Vertx vertx, NodeCalls node, List<String> all, Optional<IdentityProvider> provider)
        implements UserRoutes {
    private static final long SECOND_MILLIS = 1_000;

    /** The {@code iat} of a JWT has whole seconds, so a client waits for the next second. A step of a plan does not. */
    @Override
    public <S> Plan.Step<S, Answer> afterSignOut(Principal caller, Answer answer) {
        if (caller.kind() == Principal.Kind.NODE || providerOf(caller.tenant()).isEmpty()) {
            return Plan.done(answer);
        }
        return Plan.call(next -> vertx.setTimer(
                SECOND_MILLIS - System.currentTimeMillis() % SECOND_MILLIS, timer -> next.accept(Plan.done(answer))));
    }

    @Override
    public Optional<Long> issuedAheadMillis(int tenant, String user) {
        return providerOf(tenant).flatMap(one -> one.issuedAheadMillis(user));
    }

    private Optional<IdentityProvider> providerOf(int tenant) {
        return provider.filter(one -> one.tenant() == tenant);
    }

    @Override
    public void send(
            Principal caller,
            String route,
            String user,
            Optional<String> cursor,
            BiConsumer<Answer, Map<String, Object>> onAnswer) {
        List<String> words = List.of(route.split("[ ?]", 3));
        if (!(node.calls.find(words.get(0), words.get(1).replace("{}", "user"))
                instanceof PathTrie.Match.Found<EndpointCall<?>> found)) {
            NONE.send(caller, route, user, cursor, onAnswer);
            return;
        }
        EndpointCall<?> target = found.target();
        String start = target.endpoint().fields().stream()
                        .anyMatch(field -> field.name().equals("cursor"))
                ? "cursor="
                : "from=";
        List<String> query = new ArrayList<>(words.subList(2, words.size()));
        query.replaceAll(own -> own.replace("{}", URLEncoder.encode(user, StandardCharsets.UTF_8)));
        cursor.ifPresent(next -> query.add(start + URLEncoder.encode(next, StandardCharsets.UTF_8)));
        List<String> path = new ArrayList<>(List.of(user));
        found.values().stream().skip(1).forEach(path::add);
        var read = target.reader().read(caller, path, String.join("&", query), new byte[0], Optional.empty());
        target.serve(
                        Caller.node(caller.tenant()),
                        read,
                        reply -> onAnswer.accept(
                                reply.answer(),
                                reply.answer() instanceof Answer.Accepted done
                                        ? JsonWriter.write(done.document())
                                                .toJsonObject()
                                                .getMap()
                                        : Map.of()))
                .ifPresent(problem -> onAnswer.accept(
                        read instanceof Read.Bad<?> bad
                                ? bad.why()
                                : new Malformed(Malformed.FORBIDDEN, "", problem.detail()),
                        Map.of()));
    }
}
