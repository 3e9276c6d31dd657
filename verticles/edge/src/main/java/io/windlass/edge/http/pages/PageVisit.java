package io.windlass.edge.http.pages;

import io.vertx.core.http.HttpHeaders;
import io.windlass.edge.cluster.relay.Origin;
import io.windlass.edge.cluster.relay.PageOrigin;
import io.windlass.edge.json.JsonReader;
import io.windlass.edge.request.QueryString;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Published;
import io.windlass.kernel.protocol.Page;
import io.windlass.kernel.protocol.PageRequest;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A request to a page of a feature.
 *
 * @param head all of it but the body
 * @param isRelayable false on the node to which it was relayed
 */
record PageVisit(PageHead head, byte[] body, Published published, boolean isRelayable)
        implements PageRequest, Origin.Relayable {
    private static final String FORM = "application/x-www-form-urlencoded";

    private record Relayed(PageHead head, ByteBuffer body) implements PageOrigin {
        @Override
        public Page<?> page() {
            return head.page();
        }

        @Override
        public PageRequest request(Published published) {
            byte[] bytes = new byte[body.remaining()];
            body.get(0, bytes);
            return new PageVisit(head, bytes, published, false);
        }
    }

    @Override
    public Optional<Origin> origin() {
        return isRelayable ? Optional.of(new Relayed(head, ByteBuffer.wrap(body))) : Optional.empty();
    }

    @Override
    public int tenant() {
        return head.tenant();
    }

    @Override
    public List<String> path() {
        return head.path();
    }

    @Override
    public long timeNanos() {
        return published.timeNanos();
    }

    @Override
    public long systemNanos() {
        return published.systemNanos();
    }

    /** Reads are strong, because a browser does not send the positions that it has seen. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> Optional<T> find(Field<T> field) {
        return field.equals(Freshness.CONSISTENCY) ? Optional.of((T) Freshness.Consistency.STRONG) : Optional.empty();
    }

    @Override
    public Map<String, String> parameters() {
        Map<String, String> all = new HashMap<>();
        add(head.query(), all);
        if (header(HttpHeaders.CONTENT_TYPE.toString()).orElse("").startsWith(FORM)) {
            add(text(), all);
        }
        return all;
    }

    private static void add(String text, Map<String, String> all) {
        if (QueryString.read(text) instanceof Read.Good<Map<String, Object>> good) {
            good.value().forEach((name, value) -> all.put(name, (String) value));
        }
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(head.headers().get(name.toLowerCase(Locale.ROOT)));
    }

    @Override
    public JsonMembers members() {
        return JsonReader.read(body) instanceof Read.Good<Map<String, Object>> good
                ? new JsonMembers(good.value())
                : JsonMembers.NONE;
    }

    @Override
    public <T extends SharedTable> T shared(Class<T> type) {
        return published.shared(type);
    }

    @Override
    public boolean writes(int format) {
        return published.writes(format);
    }
}
