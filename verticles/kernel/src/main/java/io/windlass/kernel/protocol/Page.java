package io.windlass.kernel.protocol;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An HTTP resource that is not a JSON endpoint: a form, a file, or a callback from another system.
 *
 * @param method the HTTP method
 * @param path as in {@link Endpoint}
 * @param about the description for the API documentation
 * @param scope the scope that an API key needs; empty for a public page, which runs as tenant 0
 * @param reader parses the request
 * @param <S> the state of the feature
 */
public record Page<S>(
        Endpoint.Method method, String path, About about, Optional<Endpoint.Scope> scope, Reader<S> reader) {
    /** The maximum size of a request body. */
    public static final int BODY_BYTES_MAX = 1 << 20;

    /**
     * The description of a page.
     *
     * @param summary a one-line description
     * @param body the media type of the request's body; empty if it has none
     * @param answer the media type of the usual answer
     * @param parameters the names of the accepted parameters
     */
    public record About(String summary, String body, String answer, List<String> parameters) {
        /** The description of a page that takes nothing but its path. */
        public static About of(String summary, String answer) {
            return new About(summary, "", answer, List.of());
        }
    }

    /**
     * A parsed request.
     *
     * @param verb the operation to run; its reader is given the {@link PageRequest}
     * @param shown renders the answer; an empty result selects the standard JSON rendering
     */
    public record Reading<S>(Verb.Single<S> verb, Function<Answer, Optional<PageAnswer>> shown) {}

    /** Reads a request. */
    @FunctionalInterface
    public interface Reader<S> {
        /** Parses {@code request}, on the connection's event loop. */
        Reading<S> read(PageRequest request);
    }

    /** Reads a request whose body may be too large to hold, part by part. */
    public interface PartsReader<S> extends Reader<S> {
        /** The route to the one partition that the parts read. */
        Route route(PageRequest request);

        /** Begins with a request that has no body yet, on the connection's event loop. */
        Parts<S> open(PageRequest request);

        @Override
        default Reading<S> read(PageRequest request) {
            return open(request).next(request.body(), true);
        }
    }

    /** A body whose parts another node reads. Used on the connection's event loop. */
    public interface Relayed {
        /** Sends the next part; {@code onAnswer} gets the answer of its verb. */
        void next(byte[] bytes, boolean isLast, Consumer<Answer> onAnswer);
    }

    /** The body of one request. Its parts come one after the other, on any thread. */
    @FunctionalInterface
    public interface Parts<S> {
        /**
         * Parses the next part, on a worker. Its verb runs before another part is read; a refusal,
         * or the answer to the last part, is the answer to the request.
         */
        Reading<S> next(byte[] bytes, boolean isLast);

        /** The memory that it holds between two parts, or needs for one. */
        default long memoryBytes() {
            return 0;
        }
    }
}
