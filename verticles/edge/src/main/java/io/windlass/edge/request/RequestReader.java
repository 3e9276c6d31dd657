package io.windlass.edge.request;

import io.windlass.base.check.Invariant;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.json.JsonValues;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.packed.ItemTexts;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Published;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the requests of one endpoint: first their shape (query, JSON, unknown members), then each
 * field in declared order, then the header that repeats or supplies the id. Any thread.
 */
public final class RequestReader {
    /** The error code of a member or parameter that the endpoint does not have. */
    public static final String UNKNOWN_FIELD = FieldType.UNKNOWN_FIELD;

    /** The error code of an {@code Idempotency-Key} that differs from the request's id. */
    public static final String HEADER_CONFLICT = "idempotency-header-conflict";

    private final Endpoint<?> endpoint;
    private final Field<?>[] fields;
    private final List<String> names;
    private final BodyFields body;
    private final BodyFields all;
    private final int[] pathIndexes;
    private final int idIndex;
    private final int seenIndex;
    private final boolean isSeeking;
    private final Optional<ListCursor> cursor;
    private final Published published;

    /** A reader for an endpoint; {@code published} provides the shared tables. */
    public RequestReader(Endpoint<?> endpoint, Published published) {
        this(endpoint, endpoint.path(), published);
    }

    /**
     * A reader that takes the endpoint's path parameters from another pattern, such as a batch's.
     */
    public RequestReader(Endpoint<?> endpoint, String path, Published published) {
        List<Field<?>> declared = Freshness.fields(endpoint);
        this.endpoint = endpoint;
        this.fields = declared.toArray(new Field<?>[0]);
        this.names = declared.stream().map(Field::name).toList();
        this.body = endpoint.method() == Endpoint.Method.PUT
                ? BodyFields.ofDocument(declared)
                : BodyFields.ofBody(declared);
        this.all = BodyFields.ofAll(declared);
        this.pathIndexes = pathIndexes(endpoint, path);
        this.seenIndex = declared.indexOf(Freshness.SEEN);
        this.idIndex = endpoint.id().map(id -> endpoint.fields().indexOf(id)).orElse(-1);
        this.isSeeking = isReading() || endpoint.verb() instanceof Verb.Watch<?>;
        this.published = published;
        this.cursor = ListCursor.of(endpoint);
        Invariant.hold(endpoint.id().isEmpty() || idIndex >= 0, "the id is not among the fields of " + endpoint.path());
    }

    /** Present if the endpoint is a list with pages. */
    Optional<ListCursor> cursor() {
        return cursor;
    }

    List<String> names() {
        return names;
    }

    /** The number of fields of a request. */
    int fieldCount() {
        return fields.length;
    }

    /** The index of the field that carries the id, -1 if there is none. */
    int idIndex() {
        return idIndex;
    }

    /** Whether the endpoint's commands carry an id, which a header may repeat. */
    public boolean hasId() {
        return idIndex >= 0;
    }

    /** Whether the endpoint is a read that accepts the {@code Windlass-Position} header. */
    public boolean isReading() {
        return seenIndex >= 0;
    }

    /**
     * Parses a request, or returns its first error.
     *
     * @param caller the sender
     * @param path the path parameters, in order
     * @param query the percent-encoded query string
     * @param body a JSON object; an empty array counts as an empty object
     * @param header the {@code Idempotency-Key}, or the {@code Windlass-Position} of a request that
     *     reads, if it was sent
     */
    public Read<Request> read(Principal caller, List<String> path, String query, byte[] body, Optional<String> header) {
        Object[] raws = raws(path);
        Optional<Malformed> parameters = parameters(query, raws);
        if (parameters.isPresent()) {
            return new Read.Bad<>(parameters.get());
        }
        Optional<Malformed> members = members(body, this.body, raws);
        if (members.isPresent()) {
            return new Read.Bad<>(members.get());
        }
        if (!isReading()) {
            return values(caller, raws, header);
        }
        if (raws[seenIndex] == null) {
            raws[seenIndex] = header.orElse(null);
        }
        return values(caller, raws, Optional.empty());
    }

    /**
     * Parses a request whose fields are all members of {@code object}, or returns its first error.
     */
    public Read<Request> readAll(Principal caller, byte[] object) {
        Object[] raws = new Object[fields.length];
        Optional<Malformed> members = members(object, all, raws);
        return members.isPresent() ? new Read.Bad<>(members.get()) : values(caller, raws, Optional.empty());
    }

    /** Parses {@code object}, which may be empty, into {@code raws}; returns the error, if any. */
    private static Optional<Malformed> members(byte[] object, BodyFields into, Object[] raws) {
        if (object.length == 0) {
            return Optional.empty();
        }
        Read<Optional<String>> members = JsonReader.read(object, in -> into.read(in, raws));
        return members instanceof Read.Bad<Optional<String>> bad
                ? Optional.of(bad.why())
                : good(members).map(RequestReader::unknownField);
    }

    /** Parses a request whose body was already read as part of a larger message. */
    public Read<Request> read(Principal caller, List<String> path, String query, Map<String, Object> members) {
        Object[] raws = raws(path);
        Optional<Malformed> parameters = parameters(query, raws);
        if (parameters.isPresent()) {
            return new Read.Bad<>(parameters.get());
        }
        Optional<String> unknown = body.take(members, raws);
        return unknown.isPresent() ? unknown(unknown.get()) : values(caller, raws, Optional.empty());
    }

    /** Parses the current JSON object, up to its end, as a batch item. */
    public BatchItem item(BatchContext context, JsonValues in) throws IOException {
        Object[] raws = raws(context.path());
        Optional<String> unknown = body.read(in, raws);
        return keyed(context, in.takeTrouble(), unknown, raws);
    }

    /** The fields of its body. */
    BodyFields body() {
        return body;
    }

    /** Builds the item from an object that is in {@code texts} completely. */
    BatchItem item(BatchContext context, ItemTexts texts) {
        Object[] raws = raws(context.path());
        body.take(texts, raws);
        texts.object().ifPresent(object -> raws[object.field()] = object.members());
        return keyed(context, Optional.empty(), Optional.empty(), raws);
    }

    /** The strings of the current item, unconverted: enough to check the rights to the names among them. */
    Request unchecked(BatchContext context, ItemTexts texts) {
        Object[] raws = raws(context.path());
        body.take(texts, raws);
        return new ParsedRequest(context.caller().principal(), fields, raws, published, Optional.empty());
    }

    private BatchItem keyed(BatchContext context, Optional<String> trouble, Optional<String> unknown, Object[] raws) {
        if (hasId() && raws[idIndex] == null && context.key().isPresent()) {
            return context.key().get().supply(raws, idIndex, names, () -> item(context, trouble, unknown, raws));
        }
        return item(context, trouble, unknown, raws);
    }

    private BatchItem item(BatchContext context, Optional<String> trouble, Optional<String> unknown, Object[] raws) {
        if (trouble.isPresent()) {
            return new BatchItem(id(raws), Read.bad(JsonReader.MALFORMED, "", trouble.get()));
        }
        if (unknown.isPresent()) {
            return new BatchItem(id(raws), unknown(unknown.get()));
        }
        Read<Request> read =
                values(context.caller().principal(), raws, Optional.empty()).then(context::allowed);
        return new BatchItem(read instanceof Read.Good<?> ? known(raws) : id(raws), read);
    }

    /** The id of a valid request, if it has one. */
    private Optional<String> known(Object[] values) {
        return hasId() ? Optional.ofNullable((String) values[idIndex]) : Optional.empty();
    }

    /** The id of a malformed request, if the id itself is valid. */
    private Optional<String> id(Object[] raws) {
        return hasId() && raws[idIndex] instanceof String text && fields[idIndex].read(text) instanceof Read.Good<?>
                ? Optional.of(text)
                : Optional.empty();
    }

    private static <T> T good(Read<T> read) {
        return ((Read.Good<T>) read).value();
    }

    /** Allocates the array of raw field values and fills in the path parameters. */
    private Object[] raws(List<String> path) {
        Object[] raws = new Object[fields.length];
        for (int i = 0; i < pathIndexes.length; i++) {
            if (pathIndexes[i] >= 0) {
                raws[i] = path.get(pathIndexes[i]);
            }
        }
        return raws;
    }

    /** Parses {@code query} into {@code raws}; returns the error, if any. */
    private Optional<Malformed> parameters(String query, Object[] raws) {
        if (query.isEmpty()) {
            return Optional.empty();
        }
        Read<Map<String, Object>> read = QueryString.read(query);
        if (read instanceof Read.Bad<Map<String, Object>> bad) {
            return Optional.of(bad.why());
        }
        Map<String, Object> rest = good(read);
        for (int i = 0; i < fields.length; i++) {
            if (fields[i].place() == Field.Place.QUERY) {
                raws[i] = rest.remove(fields[i].name());
            }
        }
        return rest.keySet().stream().findFirst().map(RequestReader::unknownField);
    }

    /** Validates and converts the raw values in place. */
    private Read<Request> values(Principal caller, Object[] raws, Optional<String> key) {
        if (key.isPresent() && raws[idIndex] == null) {
            raws[idIndex] = unquoted(key.get());
        }
        Optional<Malformed> foreign = cursor.isPresent() ? cursor.get().open(raws) : Optional.empty();
        if (foreign.isPresent()) {
            return new Read.Bad<>(foreign.get());
        }
        // Commands are forwarded by themselves.
        return values(
                caller,
                raws,
                key,
                endpoint.verb() instanceof Verb.Submit<?>
                        ? Optional.empty()
                        : Optional.of(RawRequest.of(endpoint, caller, names, raws)));
    }

    /** Converts the raw values that another node has received. */
    Read<Request> relayed(Principal caller, Object[] raws) {
        return values(caller, raws, Optional.empty(), Optional.empty());
    }

    private Read<Request> values(Principal caller, Object[] raws, Optional<String> key, Optional<Origin> origin) {
        for (int i = 0; i < fields.length; i++) {
            if (raws[i] == null || fields[i].isLeftOut(raws[i])) {
                raws[i] = null;
                Optional<Malformed> missing = fields[i].missing();
                if (missing.isPresent()) {
                    return new Read.Bad<>(missing.get());
                }
                continue;
            }
            Read<?> read = isSeeking ? fields[i].sought(raws[i]) : fields[i].read(raws[i]);
            if (read instanceof Read.Bad<?> bad) {
                return new Read.Bad<>(bad.why());
            }
            raws[i] = good(read);
        }
        if (key.isPresent() && !unquoted(key.get()).equals(raws[idIndex])) {
            String name = fields[idIndex].name();
            return Read.bad(HEADER_CONFLICT, name, "the header Idempotency-Key differs from " + name);
        }
        return Read.good(new ParsedRequest(caller, fields, raws, published, origin));
    }

    private static Read<Request> unknown(String name) {
        return new Read.Bad<>(unknownField(name));
    }

    /** The error for an unknown member or parameter. */
    public static Malformed unknownField(String name) {
        return new Malformed(UNKNOWN_FIELD, Malformed.escaped(name), "this request has no such field");
    }

    /** The header's draft standard writes a quoted string, most clients a bare one. */
    public static String unquoted(String key) {
        int last = key.length() - 1;
        return last > 0 && key.charAt(0) == '"' && key.charAt(last) == '"' ? key.substring(1, last) : key;
    }

    /** Maps each field to the index of its path parameter, or -1 if it is not in the path. */
    private static int[] pathIndexes(Endpoint<?> endpoint, String path) {
        List<String> names = new ArrayList<>();
        for (String segment : path.split("/", -1)) {
            if (segment.startsWith("{")) {
                names.add(segment.substring(1, segment.indexOf('}')));
            }
        }
        int[] indexes = new int[endpoint.fields().size()];
        for (int i = 0; i < indexes.length; i++) {
            Field<?> field = endpoint.fields().get(i);
            boolean isInPath = field.place() == Field.Place.PATH;
            indexes[i] = isInPath ? names.indexOf(field.name()) : -1;
            Invariant.hold(!isInPath || indexes[i] >= 0, "the path " + path + " has no " + field.name());
        }
        return indexes;
    }
}
