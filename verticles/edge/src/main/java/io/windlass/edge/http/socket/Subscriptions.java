package io.windlass.edge.http.socket;

import io.windlass.edge.access.Caller;
import io.windlass.edge.http.endpoint.EndpointHandler;
import io.windlass.edge.http.endpoint.EventFollower;
import io.windlass.edge.http.endpoint.ListPages;
import io.windlass.edge.http.handler.HttpHandler;
import io.windlass.edge.http.handler.PathTrie;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The event subscriptions of one WebSocket client, active until it unsubscribes or disconnects:
 *
 * <pre>
 *   {"op":"subscribe","id":"s1","features":["wallet"],"from":"1:1,2:44","types":"Transferred"}
 *   {"op":"event","id":"s1","cut":"1:5,2:44","position":"1:5",...}
 *   {"op":"unsubscribe","id":"s1"}
 * </pre>
 *
 * <p>Used on the connection's event loop.
 */
final class Subscriptions {
    private static final String SUBSCRIBE = "subscribe";
    private static final String UNSUBSCRIBE = "unsubscribe";
    private static final String PATH = "/v1/events";
    private static final List<String> MEMBERS =
            List.of("op", "id", "features", "from", "types", "account_id", "progress");
    private static final int COUNT_MAX = 16;

    private final PathTrie<HttpHandler> handlers;
    private final Caller caller;
    private final Map<String, EventFollower<?>> open = new HashMap<>();

    /** The output side of the connection. */
    interface Outlet {
        /** Sends a message; nothing happens if the client has gone. */
        void send(Document message);

        /** Buffers the message that consists of {@code head} and {@code tail}. */
        void send(byte[] head, byte[] tail);

        /** Writes the buffered messages, and runs {@code then} once the write queue has room. */
        void flush(Runnable then);
    }

    Subscriptions(PathTrie<HttpHandler> handlers, Caller caller) {
        this.handlers = handlers;
        this.caller = caller;
    }

    /** Whether {@code message} is a subscribe or unsubscribe request. */
    static boolean isAbout(Map<String, Object> message) {
        return SUBSCRIBE.equals(message.get("op")) || UNSUBSCRIBE.equals(message.get("op"));
    }

    /** Starts or ends a subscription; returns a problem if it is refused. */
    Optional<Problem> take(Map<String, Object> message, String id, Outlet outlet) {
        Optional<String> unknown = message.keySet().stream()
                .filter(name -> !MEMBERS.contains(name))
                .findFirst();
        if (unknown.isPresent()) {
            return unknown.map(name -> Problem.of(RequestReader.unknownField(name)));
        }
        if (UNSUBSCRIBE.equals(message.get("op"))) {
            Optional.ofNullable(open.remove(id)).ifPresent(EventFollower::end);
            return Optional.empty();
        }
        if (open.containsKey(id) || open.size() == COUNT_MAX) {
            return invalid("id", "a connection has 16 subscriptions at most, each with its own id");
        }
        if (!(message.getOrDefault("progress", false) instanceof Boolean progress)) {
            return invalid("progress", "progress must be true or false");
        }
        String query = parameter(message, "from") + parameter(message, "types") + parameter(message, "account_id");
        Optional<Problem> outOfReach = Gate.refuse(caller, PATH, query);
        if (outOfReach.isPresent()) {
            return outOfReach;
        }
        if (!(handlers.find("GET", PATH) instanceof PathTrie.Match.Found<HttpHandler> found)
                || !(found.target() instanceof EndpointHandler<?> handler)) {
            return Optional.of(Problem.of(ProblemKind.NOT_FOUND, "there are no events here"));
        }
        String feature = handler.call().feature().name();
        Object wanted = message.getOrDefault("features", List.of(feature));
        if (!List.of(feature).equals(wanted)) {
            return invalid("features", "features must be [\"" + feature + "\"]");
        }
        Optional<Problem> refusal = Gate.refuse(caller, handler.call().permission());
        if (refusal.isPresent()) {
            return refusal;
        }
        ListPages pages =
                new ListPages(handler.call(), handler.rows().orElseThrow(), caller, List.of(), Optional.empty());
        EventFollower<?> follower = new EventFollower<>(
                handler, pages, query, new SubscriptionOutput(id, outlet, progress, () -> open.remove(id)));
        open.put(id, follower);
        follower.begin();
        return Optional.empty();
    }

    /** Ends all subscriptions, because the client has gone. */
    void end() {
        open.values().forEach(EventFollower::end);
        open.clear();
    }

    private static Optional<Problem> invalid(String field, String detail) {
        return Optional.of(Problem.of(new Malformed(FieldType.INVALID_FIELD, field, detail)));
    }

    private static String parameter(Map<String, Object> message, String name) {
        Object value = message.get(name);
        if (value instanceof List<?> items) {
            value = String.join(",", items.stream().map(String::valueOf).toList());
        }
        return value == null ? "" : name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8) + "&";
    }
}
