package io.windlass.server.chaos.year;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Each customer has a stall, which moves between two towns until the customer leaves. */
final class PlacesDepartment implements Department {
    private static final List<Integer> TOWN_LATITUDES = List.of(48, 52);

    private final PatientClient api;
    private final Random random;
    private final Map<String, Integer> towns = new HashMap<>();

    PlacesDepartment(PatientClient api, Random random) {
        this.api = api;
        this.random = random;
    }

    @Override
    public void work(BusinessDay day) {
        List<String> batch = new ArrayList<>();
        for (int customer : day.present()) {
            int town = TOWN_LATITUDES.get(random.nextInt(TOWN_LATITUDES.size()));
            towns.put("stall-" + customer, town);
            batch.add("{'business_id':'stall-%d','name':'Stall','category':'day-%d','latitude':%d.0%d,'longitude':16}"
                    .formatted(customer, day.number(), town, random.nextInt(100_000)));
        }
        api.post("/v1/businesses/batch", "{'businesses':%s}", batch);
        for (int customer : day.leaving()) {
            api.remove("DELETE", "/v1/businesses/stall-" + customer, "");
            towns.remove("stall-" + customer);
        }
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        for (int town : TOWN_LATITUDES) {
            for (String index : List.of("quadtree", "geohash")) {
                String search = "/v1/search/nearby?longitude=16&radius=20000&latitude=" + town + "&index=" + index;
                findings.compare(
                        "stalls in the " + index,
                        Findings.counts(towns.keySet().stream().filter(stall -> towns.get(stall) == town)),
                        Findings.counts(api.list(search, "businesses").stream()
                                .map(stall -> stall.path("business_id").asText())));
            }
        }
    }
}
