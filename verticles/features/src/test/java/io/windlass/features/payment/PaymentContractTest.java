package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.state.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PaymentContractTest {
    private final PaymentFeature feature = new PaymentFeature(PaymentSettings.none());

    @BeforeAll
    static void currenciesAreLent() {
        LentTables.lend(new WalletFeature());
    }

    @Seeds(10)
    void paymentsKeepTheContractOfFeatures(long seed) {
        FeatureContract.check(feature, seed, 300);
    }

    @Test
    void messagesAndExamplesAreSound() {
        FeatureContract.checkNumbers(List.of(feature));
        FeatureContract.checkEndpoints(List.of(feature));
        FeatureContract.checkExamples(feature);
    }

    @Test
    void eventsAreReadAsTheyWereEverWritten() throws IOException {
        GoldenEvents.check(feature, Path.of("src/test/resources/golden/payment/events.txt"));
    }

    @Tag("slow")
    @Test
    void runsMeetEveryKindOfAnswer() {
        assertEquals(Set.of(), FeatureContract.answersNotMet(feature, 20, 2_000));
    }
}
