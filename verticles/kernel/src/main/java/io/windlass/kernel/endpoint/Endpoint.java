package io.windlass.kernel.endpoint;

import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.field.Shapes;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Declares one operation of the public API. Every protocol serves it from this declaration.
 *
 * @param number identifies the endpoint in binary protocols; unique across all features, never
 *     reused
 * @param method the HTTP method
 * @param path literal segments and {@code {name}}
 * @param access the scope that an API key needs, which may depend on the request
 * @param summary a one-line description
 * @param fields the fields of path, query and body, in the order of validation
 * @param id the field that carries the command's id, if it has one
 * @param verb what to do with the request
 * @param bodyBytes the maximum body size; 0 for the default
 * @param isRepeatable false if a second execution adds to the first, and no id prevents that
 * @param <S> the state of the feature
 */
public record Endpoint<S>(
        int number,
        Method method,
        String path,
        Access access,
        String summary,
        List<Field<?>> fields,
        Optional<Field<String>> id,
        Verb<S> verb,
        int bodyBytes,
        @Since(5) boolean isRepeatable) {

    /** Creates an endpoint with the default body limit. */
    public Endpoint(
            int number,
            Method method,
            String path,
            Access access,
            String summary,
            List<Field<?>> fields,
            Optional<Field<String>> id,
            Verb<S> verb) {
        this(number, method, path, access, summary, fields, id, verb, 0, true);
    }

    /** Returns a copy that reads and serves requests in another way. */
    public Endpoint<S> with(List<Field<?>> newFields, Optional<Field<String>> newId, Verb<S> newVerb) {
        return new Endpoint<>(
                number, method, path, access, summary, newFields, newId, newVerb, bodyBytes, isRepeatable);
    }

    /** Returns a copy that accepts bodies of up to {@code bytesMax} bytes. */
    public Endpoint<S> withBody(int bytesMax) {
        return new Endpoint<>(number, method, path, access, summary, fields, id, verb, bytesMax, isRepeatable);
    }

    /** Returns a copy that a retry with an {@code Idempotency-Key} never executes again, even if the answer is lost. */
    public Endpoint<S> unrepeatable() {
        return new Endpoint<>(number, method, path, access, summary, fields, id, verb, bodyBytes, false);
    }

    /**
     * The member that identifies an item in a batch's results: the id field, or the first member of
     * the answer if the node may generate the id.
     */
    public Result.Member itemName() {
        return id.map(field -> Result.Member.of(field.name(), Shapes.text(field.example())))
                .orElseGet(() -> ((Verb.Submit<S>) verb).result().members().get(0))
                .usually();
    }

    /** HTTP methods in use. */
    public enum Method {
        /** Reads a resource. */
        GET,
        /** Creates or updates a named resource. */
        PUT,
        /** Executes an action. */
        POST,
        /** Removes a resource. */
        DELETE;

        /** Whether requests have a body. */
        public boolean hasBody() {
            return this == PUT || this == POST;
        }
    }

    /** A permission of an API key. As an {@link Access}, it is required of every request. */
    public enum Scope implements Access {
        /** Read anything of its tenant. */
        READ,
        /** Move money, open customer accounts. */
        WRITE,
        /** Report scores. */
        SCORE,
        /** Open other accounts, set limits, freeze, register currencies. */
        OPERATE;

        @Override
        public Scope of(Request request) {
            return this;
        }

        @Override
        public List<Scope> scopes() {
            return List.of(this);
        }

        /** The word in settings and documentation. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
