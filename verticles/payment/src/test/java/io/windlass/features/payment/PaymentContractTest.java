package io.windlass.features.payment;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.GoldenEvents;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PaymentContractTest {
    /** Among all endpoints, a payment is seldom paid before the tenant has left the sandbox. */
    private static final String SALES = "(?!/v1/(psp|risk|audit|recon|disputes)|.*/(stuck|live|retry|close|reopen)).*";

    /** Among all endpoints, a payment or a payout is seldom repeated exactly. */
    private static final String REPEATS = "/v1/(payments|payouts.*|sellers/[^/]+|orders/.*)|/sandbox/.*/pay";

    private final PaymentFeature feature = new PaymentFeature(PaymentSettings.none(), 0);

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

    @Seeds(3)
    void salesKeepTheContract(long seed) {
        FeatureContract.check(feature, SALES, seed, 2_000);
        FeatureContract.check(feature, REPEATS, seed, 2_000);
    }
}
