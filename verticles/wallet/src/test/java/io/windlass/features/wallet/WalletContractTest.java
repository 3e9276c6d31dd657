package io.windlass.features.wallet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

class WalletContractTest {
    private final WalletFeature feature = new WalletFeature();

    @Seeds(30)
    void walletKeepsTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 200);
    }

    @Seeds(50)
    void anIdThatHasLeftMemoryIsRecalled(long seed) {
        assertTrue(FeatureContract.checkAgeing(feature, seed, 300) > 1, "nothing has left");
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    /** Among all endpoints, a capture seldom finds its hold. */
    @Seeds(3)
    void holdsKeepTheContract(long seed) {
        FeatureContract.check(feature, "/v1/accounts/[^/]+|/v1/holds|/v1/holds/.*/capture", seed, 2_000);
    }
}
