package io.windlass.features.wallet.history;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.PartitionedWallet.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Members;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The trial balance of four partitions, now and at cuts of the past. */
class TrialBalanceTest {
    private static final String PATH = "GET /v1/audit/trial-balance";

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @Test
    void everyPastCutGivesTheAnswerOfThatMoment() {
        Random random = new Random(1);
        Map<Object, String> answers = new LinkedHashMap<>();
        wallet.call("POST /v1/holds", order("h", in(1), in(2), "5.00"));
        for (int i = 0; i < 200; i++) {
            step("t-" + i, random);
            Answer.Accepted now = (Answer.Accepted) wallet.answer(PATH, Map.of());
            has(JsonText.of(now), "'balanced':true");
            answers.put(Members.of(now.document()).get("cut"), JsonText.of(now));
        }

        answers.forEach((cut, then) -> assertEquals(then, wallet.call(PATH, Map.of("cut", cut))));
        assertTrue(answers.values().stream().anyMatch(then -> then.contains("transit\":\"-")));
    }

    private void step(String id, Random random) {
        int from = 1 + random.nextInt(4);
        int to = 1 + (from + random.nextInt(3)) % 4;
        switch (random.nextInt(12)) {
            case 0 -> wallet.transfer(id, in(from), in(to), "1.25");
            case 1 -> wallet.transfer(id, in(from), in(to), "2.00", "strategy", "tcc");
            case 2 -> wallet.transfer(id, "bank", in(to), "3.00");
            case 3 -> wallet.transfer(id, in(from), "nobody", "1.00");
            case 4 -> wallet.open(id, "customer");
            case 5 ->
                wallet.call(
                        "POST /v1/holds/{hold_id}/capture",
                        Map.of("hold_id", "h", "from_account", in(1), "transaction_id", id, "amount", "0.10"));
            default -> wallet.carry(from, to);
        }
    }

    @Test
    void aCutNamesAnExistingPositionOfEveryPartition() {
        for (String cut : List.of("1:1,2:1,3:1", "1:1,2:999,3:1,4:1", "1:1,2:1,3:1,4:1,5:1")) {
            has(wallet.call(PATH, Map.of("cut", cut)), "unknown-position cut");
        }
    }
}
