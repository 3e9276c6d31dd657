package io.windlass.kernel.feature.contract;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A request whose fields were read one by one, as the edge does. */
public final class ReadRequest implements Request {
    private final int tenant;
    private final SharedTable shared;
    private final Map<String, Object> values = new HashMap<>();
    /** The edge reads the freshness beside the fields of an endpoint. */
    private final Set<String> declared = new HashSet<>(Set.of(Freshness.CONSISTENCY.name(), Freshness.SEEN.name()));

    private UserRoutes routes = UserRoutes.NONE;
    private int format = Integer.MAX_VALUE;
    private long timeNanos;

    private ReadRequest(int tenant, SharedTable shared) {
        this.tenant = tenant;
        this.shared = shared;
    }

    /** Reads raw values in field order; reports the first invalid one. */
    public static Read<Request> read(
            int tenant, SharedTable shared, Iterable<Field<?>> fields, Map<String, Object> raw) {
        ReadRequest request = new ReadRequest(tenant, shared);
        fields.forEach(field -> request.declared.add(field.name()));
        for (Field<?> field : fields) {
            if (!raw.containsKey(field.name()) || field.isLeftOut(raw.get(field.name()))) {
                if (field.missing().isPresent()) {
                    return new Read.Bad<>(field.missing().get());
                }
                continue;
            }
            Read<?> read = field.read(raw.get(field.name()));
            if (read instanceof Read.Bad<?> bad) {
                return new Read.Bad<>(bad.why());
            }
            request.values.put(field.name(), ((Read.Good<?>) read).value());
        }
        return Read.good(request);
    }

    /** Lets it call the routes of other systems. */
    public ReadRequest with(UserRoutes others) {
        routes = others;
        return this;
    }

    @Override
    public UserRoutes routes() {
        return routes;
    }

    /** A request that was read well, in the format of {@code run}. */
    public static Request of(Read<Request> read, LiveRun<?> run) {
        return ((ReadRequest) ((Read.Good<Request>) read).value()).inFormat(run.requestFormat);
    }

    /** Makes it the request of a cluster that still writes {@code older}. */
    public Request inFormat(int older) {
        format = older;
        return this;
    }

    @Override
    public boolean writes(int wanted) {
        return wanted <= format;
    }

    @Override
    public int tenant() {
        return tenant;
    }

    @Override
    public long timeNanos() {
        return timeNanos;
    }

    /** Sets its arrival time, which is 0 by default. */
    public Request arrivingAt(long nanos) {
        timeNanos = nanos;
        return this;
    }

    @Override
    public <T> T get(Field<T> field) {
        return find(field).orElseThrow();
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Field<T> field) {
        Invariant.hold(declared.contains(field.name()), field.name() + " is not declared");
        return Optional.ofNullable((T) values.get(field.name()));
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return type.isInstance(shared) ? type.cast(shared) : LentTables.of(type);
    }
}
