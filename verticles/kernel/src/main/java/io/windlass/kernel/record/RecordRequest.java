package io.windlass.kernel.record;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Binds the requests of one endpoint to a record.
 *
 * @param <R> the record
 */
public final class RecordRequest<R> {
    private final Class<R> type;
    private final Properties properties;
    private final Map<String, Field<Object>> fields = new LinkedHashMap<>();

    private RecordRequest(Class<R> type) {
        this.type = type;
        this.properties = Properties.of(type);
        properties.checkAsked();
    }

    /**
     * Binds {@code type} to a method and a path. Properties named in {@code path} are path
     * parameters; the others are query parameters for GET and DELETE, and body members otherwise.
     */
    public static <R> RecordRequest<R> of(Class<R> type, Endpoint.Method method, String path) {
        RecordRequest<R> request = new RecordRequest<>(type);
        Field.Place rest = method.hasBody() ? Field.Place.BODY : Field.Place.QUERY;
        int inPath = 0;
        for (ClientProperty property : request.properties.all()) {
            boolean isInPath = path.contains("{" + property.name() + "}");
            inPath += isInPath ? 1 : 0;
            Object other = request.fields.put(property.name(), property.field(isInPath ? Field.Place.PATH : rest));
            Invariant.hold(other == null, type.getSimpleName() + " has two properties " + property.name());
        }
        Invariant.hold(
                inPath == path.chars().filter(c -> c == '{').count(),
                "the path " + path + " names more than " + type.getSimpleName() + " has");
        return request;
    }

    /** The fields, in the order of the components. */
    public List<Field<?>> fields() {
        return List.copyOf(fields.values());
    }

    /** The field that carries the command's id, a {@code CommandId}, if there is one. */
    @SuppressWarnings("unchecked")
    public Optional<Field<String>> id() {
        return properties.all().stream()
                .filter(ClientProperty::isId)
                .map(property -> (Field<String>) (Field<?>) fields.get(property.name()))
                .findFirst();
    }

    /** Whether {@code request} has the field {@code name}, if only as {@code null}. */
    public boolean names(Request request, String name) {
        return request.find(fields.get(name)).isPresent();
    }

    /** Builds the record from {@code request}. */
    public R read(Request request) {
        return type.cast(properties.make(
                request.tenant(),
                property -> request.find(fields.get(property.name()))
                        .or(property::otherwise)
                        .orElseThrow()));
    }

    /**
     * Routes by the record's {@link PartitionKey} components, or to the lowest partition if it has
     * none.
     */
    public Route route(R record, int tenant) {
        List<String> ids = new ArrayList<>();
        Route.Target target = add(properties.kind(), record, ids) ? Route.Target.WHOLE_IDS : Route.Target.IDS;
        return ids.isEmpty() ? Route.lowest(tenant) : new Route(target, tenant, List.copyOf(ids));
    }

    /** Returns whether the ids are routed whole. */
    private static boolean add(RecordKind kind, Object record, List<String> ids) {
        boolean isWhole = false;
        for (Component component : kind.components()) {
            if (component.has(PartitionKey.class)) {
                Object id = component.of(record);
                ids.add(id instanceof CommandId command ? command.words() : (String) id);
                isWhole |= component.has(PartitionKey.Whole.class);
            } else if (component.kind() instanceof RecordKind nested) {
                isWhole |= add(nested, component.of(record), ids);
            }
        }
        return isWhole;
    }
}
