package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.PartialWriter;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the pages of a list inside the node, with the filters and the rights of one request.
 *
 * @param list an endpoint whose answer has its rows in the first member
 */
record ListReader<S>(Endpoint<S> list, Request request, int partitions) {
    private static final String CURSOR = "cursor";
    private static final String LIMIT = "limit";
    private static final String NEXT = "next_cursor";

    /** The rows and the next cursor of a page. */
    static final class PageRows implements PartialWriter {
        List<? extends Document> rows = List.of();
        Optional<String> next = Optional.empty();

        @Override
        public void list(String name, List<? extends Document> values) {
            rows = values;
        }

        @Override
        public void text(String name, String value) {
            if (name.equals(NEXT)) {
                next = Optional.of(value);
            }
        }
    }

    /** Adds a parameter to a list. {@code steps} answer the requests that have it, with a {@code result}. */
    static <S> Endpoint<S> extend(
            Endpoint<S> list, Field<?> parameter, Result result, Function<ListReader<S>, Plan.Step<S, Answer>> steps) {
        Verb.Reader<Plan<S>> own =
                request -> Read.good(partitions -> steps.apply(new ListReader<>(list, request, partitions)));
        Verb<S> verb = list.verb() instanceof Verb.Run<S> run
                ? new Verb.Run<S>(
                        result, request -> (request.find(parameter).isPresent() ? own : run.reader()).read(request))
                : new Verb.Ask<S>(
                        result,
                        request -> request.find(parameter).isPresent() ? own.read(request) : plain(list, request));
        List<Field<?>> fields = new ArrayList<>(list.fields());
        fields.add(parameter);
        return list.with(List.copyOf(fields), list.id(), verb);
    }

    static Result result(Endpoint<?> list) {
        return ((Verb.Single<?>) list.verb()).result();
    }

    private static <S> Read<? extends Verb.Asking<S>> plain(Endpoint<S> list, Request request) {
        return list.verb() instanceof Verb.Run<S> run
                ? run.reader().read(request)
                : ((Verb.Ask<S>) list.verb()).reader().read(request);
    }

    /** The size of the page that the client wants. */
    int limit(int usual) {
        return field(LIMIT)
                .map(field -> request.find(field)
                        .map(value -> ((Number) value).intValue())
                        .orElse(usual))
                .orElse(Integer.MAX_VALUE);
    }

    /** Reads the page after {@code cursor}, or else after the cursor of the request. */
    Plan.Step<S, PageRows> read(Optional<String> cursor, int limit) {
        Map<String, String> parameters = new HashMap<>(Map.of(LIMIT, Integer.toString(limit)));
        cursor.ifPresent(key -> parameters.put(CURSOR, key));
        return call(list, parameters).map(document -> {
            PageRows page = new PageRows();
            document.write(page);
            return page;
        });
    }

    /** Reads an endpoint with these parameters, and otherwise with those of the request. It checks no rights. */
    Plan.Step<S, Document> call(Endpoint<S> endpoint, Map<String, String> parameters) {
        for (Field<?> field : endpoint.fields()) {
            if (parameters.containsKey(field.name())
                    && field.sought(parameters.get(field.name())) instanceof Read.Bad<?> bad) {
                return Plan.refuse(bad.why());
            }
        }
        Read<? extends Verb.Asking<S>> asking = plain(endpoint, new PageRequest(request, parameters));
        return asking instanceof Read.Good<? extends Verb.Asking<S>> good
                ? good.value().begin(partitions).map(answer -> ((Answer.Accepted) answer).document())
                : Plan.refuse(((Read.Bad<?>) asking).why());
    }

    /** A page of the list with these rows. */
    Document page(List<? extends Document> rows, Optional<String> next) {
        return out -> {
            out.list(result(list).members().get(0).name(), rows);
            if (field(CURSOR).isPresent()) {
                next.ifPresentOrElse(key -> out.text(NEXT, key), () -> out.absent(NEXT));
            }
        };
    }

    private Optional<Field<?>> field(String name) {
        return list.fields().stream().filter(field -> field.name().equals(name)).findFirst();
    }

    /** A request in which {@code parameters} replace those of the client. */
    private record PageRequest(Request sent, Map<String, String> parameters) implements Request {
        @Override
        public <T> Optional<T> find(Field<T> field) {
            String text = parameters.get(field.name());
            return text == null ? sent.find(field) : Optional.of(((Read.Good<T>) field.sought(text)).value());
        }

        @Override
        public <T> T get(Field<T> field) {
            return find(field).orElseThrow();
        }

        @Override
        public int tenant() {
            return sent.tenant();
        }

        @Override
        public Principal principal() {
            return sent.principal();
        }

        @Override
        public long timeNanos() {
            return sent.timeNanos();
        }

        @Override
        public <T extends SharedTable> T shared(Class<T> type) {
            return sent.shared(type);
        }

        @Override
        public boolean writes(int format) {
            return sent.writes(format);
        }

        @Override
        public boolean isAbandoned() {
            return sent.isAbandoned();
        }

        @Override
        public UserRoutes routes() {
            return sent.routes();
        }
    }
}
