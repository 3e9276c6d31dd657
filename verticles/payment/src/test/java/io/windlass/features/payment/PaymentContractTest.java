package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.provider.PaymentSettings;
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
    /** Among all endpoints, a payment is seldom paid before the tenant has left the sandbox. */
    private static final String SALES = "(?!/v1/(psp|risk|audit|recon|disputes)|.*/(stuck|live|retry|close|reopen)).*";

    /** Among all endpoints, a payment or a payout is seldom repeated exactly. */
    private static final String REPEATS = "/v1/(payments|payouts.*|sellers/[^/]+|orders/.*)|/sandbox/.*/pay";

    /** Among all endpoints, a retry seldom names a payment that has every optional member. */
    private static final String RETRIES = "/v1/(payments(/[^/]+/retry)?|sellers/[^/]+)";

    /** Among all endpoints, a claim is seldom assigned in a payment that has every optional member. */
    private static final String ASSIGNMENTS = "/v1/(payments(/[^/]+/assign)?|sellers/[^/]+)|/sandbox/.*/pay";

    /** These need an answer of Stripe or an id of the provider; the tests of both have them. */
    private static final String MET_ELSEWHERE =
            ".*(last_result|retry_at|webhook_url|evidence_due_at|entries/assign DONE|dispute_id. DONE)";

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

    @Tag("slow")
    @Test
    void runsMeetEveryKindOfAnswer() {
        Set<String> missing = FeatureContract.answersNotMet(feature, 3, 2_000, name -> name.matches(MET_ELSEWHERE));
        for (long seed = 1; seed <= 10 && missing.toString().contains("/retry"); seed++) {
            missing.removeAll(FeatureContract.answersMet(feature, RETRIES, seed, 2_000));
        }
        for (long seed = 1; seed <= 10 && missing.toString().matches(".*(s|payout_id.) DONE.*"); seed++) {
            missing.removeAll(FeatureContract.answersMet(feature, REPEATS, seed, 2_000));
        }
        for (long seed = 1; seed <= 40 && missing.toString().contains("/assign"); seed++) {
            missing.removeAll(FeatureContract.answersMet(feature, ASSIGNMENTS, seed, 2_000));
        }
        for (long seed = 1; seed <= 40 && !missing.isEmpty(); seed++) {
            missing.removeAll(FeatureContract.answersMet(feature, SALES, seed, 2_000));
        }
        assertEquals(Set.of(), missing);
    }
}
