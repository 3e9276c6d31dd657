package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.Subject;
import java.util.SplittableRandom;

/** Businesses with a name, an address and a category, spread over Europe. The request searches 5 km around one. */
public final class ListedBusinesses implements Dataset {
    private static final int CATEGORIES = 200;

    @Override
    public int size() {
        return 5_000_000;
    }

    @Override
    public void add(Subject node, int from, int to) {
        FillRequests.postBatches(
                node,
                "/v1/businesses/batch",
                "businesses",
                from,
                to,
                item -> business(item).encode());
    }

    @Override
    public long count(Subject node) {
        return FillRequests.rows(node, "businesses");
    }

    @Override
    public Buffer request(int item) {
        JsonObject near = business(item);
        return FillRequests.get("/v1/search/nearby?radius=5000&latitude=" + near.getDouble("latitude") + "&longitude="
                + near.getDouble("longitude"));
    }

    private static JsonObject business(int item) {
        SplittableRandom random = new SplittableRandom(item);
        return new JsonObject()
                .put("business_id", "shop-" + item)
                .put("name", "Corner shop " + item)
                .put("address", "Station road " + item)
                .put("category", "kind-" + item % CATEGORIES)
                .put("latitude", random.nextInt(40_00000, 55_00000) / 1e5)
                .put("longitude", random.nextInt(1_00000, 25_00000) / 1e5);
    }
}
