package io.windlass.features.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.UserId;
import io.windlass.features.friends.state.UserProfile;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LiveRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnProfileTest {
    private static final UserId ANN = new UserId(0, "ann");

    private final LiveRun<Friends> live = new LiveRun<>(new FriendsFeature());

    @Test
    void aUserReplacesOnlyTheMetadataThatTheUserHasWritten() {
        assertEquals(Map.of("mood", "ok"), write(Map.of("mood", "ok")));
        assertEquals(Map.of("city", "Ulm"), write(Map.of("city", "Ulm")));
        live.submit(put(Map.of("tier", "free", "email", "a@b")));

        assertEquals(Map.of("tier", "free", "email", "a@b", "mood", "ok"), write(Map.of("mood", "ok")));
        assertEquals(Map.of("tier", "free", "email", "a@b", "mood", "ok"), write(Map.of("TIER", "gold")));
        assertEquals(Map.of("tier", "free", "email", "a@b"), write(Map.of("tier", "free")));
        FeatureContract.checkReplay(live.feature(), live, 3);
    }

    /** Returns the metadata after the user's write. */
    private Map<String, String> write(Map<String, String> metadata) {
        live.submit(new PutUser.PutOwnProfile(put(metadata), List.of("tier")));
        live.commitAll();
        return live.feature()
                .state(live.tables().committed())
                .user(ANN)
                .orElseThrow()
                .members();
    }

    private static PutUser put(Map<String, String> metadata) {
        return new PutUser(new UserProfile(ANN, Optional.empty(), UserProfile.texts(metadata)));
    }
}
