package io.windlass.features.places;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LiveRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OwnerCommandTest {
    private final LiveRun<Businesses> live = new LiveRun<>(new PlacesFeature());

    @Test
    void theHighestLimitHoldsForUncommittedBusinessesWithLongIds() {
        allow(100);

        assertEquals(
                100,
                IntStream.range(100, 210)
                        .filter(i -> add("ann", "x".repeat(253) + i))
                        .count());
        assertTrue(add("ben", "inn"));
    }

    @Test
    void aBusinessCountsUntilItIsRemovedOrGetsAnotherOwner() {
        allow(1);
        assertTrue(add("ann", "inn"));
        give("inn", "ann");
        assertFalse(add("ann", "bar"));

        give("inn", "ben");
        assertTrue(add("ann", "bar"));
        live.submit(new BusinessCommand.RemoveBusiness(new Business.Id(0, "bar")));
        assertTrue(add("ann", "pub"));

        live.commitAll();
        FeatureContract.checkReplay(live.feature(), live, 3);
    }

    @Test
    void anOwnerReplacesOnlyTheMetadataThatOwnersHaveWritten() {
        allow(1);
        assertEquals(Map.of("wifi", "yes"), write(Map.of("wifi", "yes")));
        assertEquals(Map.of("terrace", "no"), write(Map.of("terrace", "no")));
        live.submit(inn(Map.of("rating", "2", "plan", "free")));

        assertEquals(Map.of("rating", "2", "plan", "free", "wifi", "no"), write(Map.of("wifi", "no")));
        assertEquals(Map.of("rating", "2", "plan", "free", "wifi", "no"), write(Map.of("Rating", "5")));
        assertEquals(Map.of("rating", "2", "plan", "free"), write(Map.of()));
        FeatureContract.checkReplay(live.feature(), live, 3);
    }

    /** Returns the metadata after the owner's write. */
    private Map<String, String> write(Map<String, String> metadata) {
        var add = new OwnerCommand.AddAsOwner(new Ownership.PutAsOwner("ann", inn(metadata)), Optional.empty(), 0);
        live.submit(new OwnerCommand.WriteAsOwner(add, true, List.of("rating")));
        live.commitAll();
        return new Businesses(live.tables().committed())
                .listing(0).profile().metadata().stream()
                        .flatMap(all -> all.entries().stream())
                        .collect(Collectors.toMap(Metadata.Entry::name, Metadata.Entry::value));
    }

    private static BusinessCommand.PutBusinessWithProfile inn(Map<String, String> metadata) {
        Optional<String> none = Optional.empty();
        return new BusinessCommand.PutBusinessWithProfile(
                new Business.Id(0, "inn"),
                new Business.Details("Inn", none, 1, 1, none, none, none),
                new Profile(Optional.empty(), none, none, Optional.of(Metadata.of(metadata))));
    }

    private void allow(int limit) {
        live.submit(new PlacesSettings.SetPlacesSettings(new PlacesSettings(0, limit)));
    }

    private void give(String id, String user) {
        live.submit(new Ownership.SetOwner(new Ownership(new Business.Id(0, id), Optional.of(user)), Optional.empty()));
    }

    private boolean add(String user, String id) {
        Optional<String> none = Optional.empty();
        var put = new BusinessCommand.PutBusinessWithProfile(
                new Business.Id(0, id), new Business.Details("Inn", none, 1, 1, none, none, none), Profile.NONE);
        return live.submit(new OwnerCommand.AddAsOwner(new Ownership.PutAsOwner(user, put), Optional.empty(), 0))
                instanceof Answer.Accepted;
    }
}
