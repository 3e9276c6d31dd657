package io.windlass.features.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.JsonTemplate;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

class HitTemplateTest {
    @Seeds(20)
    void aHitIsReadAndWrittenAsAnyRecord(long seed) {
        Random random = new Random(seed);
        List<Object> fields = new ArrayList<>(List.of(
                "business_id",
                "b",
                "name",
                "Café \"\\ 😀",
                "latitude",
                BigDecimal.valueOf(-random.nextInt(900), 4),
                "longitude",
                BigDecimal.valueOf(random.nextInt(9), 2)));
        Map<String, Object> optional = new TreeMap<>(Map.of(
                "category",
                "bar",
                "categories",
                List.of("bar", "Ölbar"),
                "address",
                "Tal 4, München",
                "hours",
                "24/7",
                "time_zone",
                "UTC",
                "phone",
                "+1",
                "website",
                "https://a.example",
                "metadata",
                Map.of("a", "ü", "b", "")));
        optional.forEach((name, value) -> fields.addAll(random.nextBoolean() ? List.of(name, value) : List.of()));
        CalledGroup<Businesses> group = CalledGroup.of(new PlacesFeature(), 1);
        Answer stored = group.call("PUT /v1/businesses/{business_id}", fields.toArray());
        assertInstanceOf(Answer.Accepted.class, stored, stored::toString);
        Businesses state = new Businesses(group.partitions().get(0).tables().committed());

        Listing listing = state.listing(0);
        var hit = new SearchResult.Hit(
                listing,
                random.nextInt(30),
                Optional.of(List.of(Opening.values()).get(random.nextInt(3))).filter(any -> random.nextBoolean()));
        Sink sink = new Sink(0);
        hit.fill(new JsonTemplate(sink, document -> JsonText.of(document).getBytes(StandardCharsets.UTF_8)));

        assertEquals(state.find(new Business.Id(0, "b")), Optional.of(listing));
        assertEquals(JsonText.of(hit), new String(sink.toBytes(), StandardCharsets.UTF_8));
    }
}
