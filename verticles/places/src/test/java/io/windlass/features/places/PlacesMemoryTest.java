package io.windlass.features.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacesMemoryTest {
    @Test
    void aKnownBusinessIsNoNewItem() {
        Optional<String> none = Optional.empty();
        var plain = new BusinessCommand.PutBusiness(
                new Business.Id(0, "cafe"), new Business.Details("Cafe", none, 0, 0, none, none, none));
        var whole = new BusinessCommand.PutBusinessWithProfile(plain.id(), plain.details(), Profile.NONE);
        List<Command<Businesses>> puts = List.of(plain, whole, new Ownership.PutAsOwner("ann", whole));
        LiveRun<Businesses> run = new LiveRun<>(new PlacesFeature());

        puts.forEach(put -> assertEquals(Growth.NEW_ITEM, put.growth(run.decided())));
        run.submit(plain);
        puts.forEach(put -> assertEquals(Growth.CHANGE, put.growth(run.decided())));
    }

    @Test
    void theFactsOfRowsLeaveWithThem() {
        RowFacts facts = new RowFacts();
        IntStream.range(0, 50_000).forEach(row -> facts.enters(row, row));
        facts.remember(8, "CAFE");
        assertEquals(49_999, facts.openingKey(49_999));

        IntStream.range(8, 50_000).forEach(facts::leaves);
        facts.enters(8, 0);
        assertNull(facts.name(8));
        assertTrue(facts.memoryBytes() < 10_000);
    }
}
