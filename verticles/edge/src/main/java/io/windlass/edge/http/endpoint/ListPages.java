package io.windlass.edge.http.endpoint;

import io.windlass.edge.access.Caller;
import io.windlass.edge.request.EndpointCall;
import io.windlass.edge.request.PositionsCursor;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.QueryString;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.EventFilter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Fetches the pages of a list endpoint in sequence.
 *
 * @param call the endpoint
 * @param shape the shape of its list
 * @param caller the authenticated caller
 * @param path the path parameters
 * @param seen the caller's {@code Windlass-Position}, if it sent one
 */
public record ListPages(
        EndpointCall<?> call, ListedRows.Shape shape, Caller caller, List<String> path, Optional<String> seen) {
    private static final byte[] NO_BODY = {};
    private static final String LIMIT = "limit";

    /** The page size for fetching a whole list. */
    static final int LONG_ROWS = 1_000;

    private static final String ROWS = Integer.toString(LONG_ROWS);

    /** Receives a page. */
    public interface Receiver {
        /** A page and the reply that it came with. */
        void page(ListedRows page, Reply reply);
    }

    /** Returns {@code query} with the bulk page size, if the endpoint accepts it. */
    public String inLongPages(String query) {
        boolean takesLimit = call.endpoint().fields().stream()
                .anyMatch(field -> field.name().equals(LIMIT) && field.read(ROWS) instanceof Read.Good<?>);
        return takesLimit ? without(query, LIMIT + "=") + LIMIT + "=" + ROWS : query;
    }

    /** Returns {@code query} with the default page size. */
    static String inShortPages(String query) {
        return without(query, LIMIT + "=");
    }

    /** Whether {@code query} has a {@code limit} parameter. */
    static boolean hasLimit(String query) {
        return query.startsWith(LIMIT + "=") || query.contains("&" + LIMIT + "=");
    }

    /**
     * Fetches one page; calls either {@code receiver} or {@code onTrouble} once, on the caller's
     * loop.
     */
    public void ask(String query, Receiver receiver, Consumer<Problem> onTrouble) {
        call.serve(caller, read(query), reply -> {
                    if (reply.answer() instanceof Answer.Accepted accepted) {
                        receiver.page(ListedRows.of(shape, accepted.document()), reply);
                    } else {
                        onTrouble.accept(Problem.of(reply.answer()));
                    }
                })
                .ifPresent(onTrouble);
    }

    /** Returns {@code query} with its cursor set to {@code cursor}. */
    public static String at(String query, String cursor) {
        return without(query, "cursor=") + "cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    }

    /** Returns {@code query} changed to list the events after {@code cut}, with the filters of its cursor. */
    public static String behind(String query, String cut) {
        String kept = "";
        if (QueryString.read(query) instanceof Read.Good<Map<String, Object>> sent
                && sent.value().get("cursor") instanceof String cursor) {
            kept = PositionsCursor.read(cursor).query();
            for (String name : sent.value().keySet()) {
                kept = without(kept, name + "=");
            }
        }
        return without(kept + without(query, "cursor="), "from=") + "from=" + cut;
    }

    private static String without(String query, String start) {
        return Arrays.stream(query.split("&", -1))
                .filter(pair -> !pair.isEmpty() && !pair.startsWith(start))
                .map(pair -> pair + "&")
                .collect(Collectors.joining());
    }

    /** Like {@link #behind}, for a page of the default length, so that the loop serves other requests in between. */
    static String following(String query, String cut) {
        return behind(inShortPages(query), cut);
    }

    /** The cut before the first event of {@code query}, which must not begin now. */
    static String start(String query) {
        Map<String, Object> sent =
                QueryString.read(query) instanceof Read.Good<Map<String, Object>> good ? good.value() : Map.of();
        return sent.get("cursor") instanceof String cursor
                ? cursor.split("-", 2)[0]
                : String.valueOf(sent.getOrDefault("from", "1:0"));
    }

    /**
     * The filter for pushing the rows of {@code query}. Only pages confirm the leader, and hide members.
     */
    <S> Optional<EventFilter<S>> filter(EndpointCall<S> own, String query) {
        if (read(query) instanceof Read.Good<Request> request
                && !Freshness.of(request.value()).isStrong()
                && own.permission().mayRead(request.value())
                && own.endpoint().verb() instanceof Verb.Ask<S> ask) {
            Read<? extends Verb.Asking<S>> read = ask.reader().read(request.value());
            return read instanceof Read.Good<? extends Verb.Asking<S>> good
                    ? good.value().filter()
                    : Optional.empty();
        }
        return Optional.empty();
    }

    Read<Request> read(String query) {
        // A list that is always read from the leaders takes no position.
        Optional<String> position = seen.filter(any -> call.reader().isReading());
        return call.reader().read(caller.principal(), path, query, NO_BODY, position);
    }
}
