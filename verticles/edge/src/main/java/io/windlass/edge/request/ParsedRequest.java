package io.windlass.edge.request;

import io.windlass.base.check.Invariant;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.partition.Published;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A parsed request, with values in the order of the endpoint's fields and null for absent ones. */
final class ParsedRequest implements Request, Origin.Relayable, Abandonable {
    private final Principal principal;
    private final Field<?>[] fields;
    private final Object[] values;
    private final Published published;
    private final Optional<Origin> origin;
    private BooleanSupplier hasLeft = () -> false;

    ParsedRequest(
            Principal principal, Field<?>[] fields, Object[] values, Published published, Optional<Origin> origin) {
        this.origin = origin;
        this.principal = principal;
        this.fields = fields;
        this.values = values;
        this.published = published;
    }

    @Override
    public Optional<Origin> origin() {
        return origin;
    }

    @Override
    public void watch(BooleanSupplier source) {
        hasLeft = source;
    }

    @Override
    public boolean isAbandoned() {
        return hasLeft.getAsBoolean();
    }

    @Override
    public int tenant() {
        return principal.tenant();
    }

    @Override
    public Principal principal() {
        return principal;
    }

    @Override
    public long timeNanos() {
        return published.timeNanos();
    }

    @Override
    public long systemNanos() {
        return published.systemNanos();
    }

    @Override
    public <T> T get(Field<T> field) {
        return find(field).orElseThrow(() -> new Invariant(field.name() + " is read as if it were required"));
    }

    /** The cast is safe: every value was parsed by the type of the field at its index. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Field<T> field) {
        return Optional.ofNullable((T) values[index(field)]);
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return published.shared(type);
    }

    @Override
    public SharedTable.KeyLayout keyLayout(String group) {
        return published.keyLayout(group);
    }

    @Override
    public boolean writes(int format) {
        return published.writes(format);
    }

    @Override
    public UserRoutes routes() {
        return published.routes();
    }

    /** Fields are few and are constants, so a scan by reference is faster than a map. */
    @SuppressWarnings("ReferenceEquality")
    private int index(Field<?> field) {
        for (int i = 0; i < fields.length; i++) {
            if (fields[i] == field) {
                return i;
            }
        }
        // Two forms of one record have fields of their own.
        for (int i = 0; i < fields.length; i++) {
            if (fields[i].name().equals(field.name()) && fields[i].place() == field.place()) {
                return i;
            }
        }
        throw new Invariant("an endpoint reads the field " + field.name() + " without declaring it");
    }
}
