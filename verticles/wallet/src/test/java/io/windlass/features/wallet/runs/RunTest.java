package io.windlass.features.wallet.runs;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.WalletState;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.RunPeers;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps that come twice, too early, or around an upgrade. */
class RunTest {
    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    @ParameterizedTest
    @CsvSource({"saga", "tcc"})
    void everyStepMayComeTwice(String strategy) {
        wallet.transfer("t", in(1), in(2), "4.00", "strategy", strategy);
        for (int hop = 0; hop < 4; hop++) {
            int to = 2 - hop % 2;
            for (Command<Wallets> step : steps(3 - to, to)) {
                wallet.submit(to, step);
                int logged = wallet.at(to).log().size();
                assertInstanceOf(Answer.Accepted.class, wallet.submit(to, step));
                assertEquals(logged, wallet.at(to).log().size());
            }
        }
        wallet.stands(in(1), "6.00", "0.00", "0.00");
        wallet.stands(in(2), "14.00", "0.00", "0.00");
        wallet.checkRest();
    }

    @Test
    void aStepThatOvertakesAnotherIsRefused() {
        wallet.transfer("a", in(1), in(2), "1.00");
        wallet.transfer("b", in(1), in(2), "2.00");

        assertInstanceOf(Unavailable.class, wallet.submit(2, steps(1, 2).get(1)));

        wallet.stands(in(2), "10.00", "0.00", "0.00");
        wallet.checkRest();
        has(wallet.transfer("b", in(1), in(2), "2.00"), "'to_balance':'13.00'");
    }

    /** A deposed leader has not seen the transfer, or has begun another one under its id. */
    @Test
    void aVerdictOnAnUnknownStepSettlesNothing() {
        wallet.transfer("t", in(1), in(2), "1.00");
        wallet.carry(1, 2);
        Command<Wallets> verdict = steps(2, 1).get(0);
        PartitionedWallet deposed = new PartitionedWallet().funded();

        assertInstanceOf(Unavailable.class, deposed.submit(1, verdict));
        deposed.transfer("other", "bank", in(1), "1.00");
        deposed.transfer("t", in(1), in(2), "5.00");
        assertInstanceOf(Unavailable.class, deposed.submit(1, verdict));

        deposed.stands(in(1), "11.00", "5.00", "0.00");
    }

    @ParameterizedTest
    @CsvSource({"saga,0", "saga,1", "tcc,0", "tcc,1", "tcc,2", "tcc,3"})
    void aTransferThatIsOpenAtTheUpgradeEndsBesideNewOnes(String strategy, int hops) {
        wallet.crossInRuns(false);
        wallet.transfer("old", in(1), in(2), "1.00", "strategy", strategy);
        wallet.transfer("lost", in(1), in(2) + ":ghost", "2.00", "strategy", strategy);
        for (int hop = 0; hop < hops; hop++) {
            wallet.carry(1 + hop % 2, 2 - hop % 2);
        }

        wallet.crossInRuns(true);
        has(wallet.transfer("old", in(1), in(2), "1.00", "strategy", strategy), "PENDING");
        has(wallet.transfer("new", in(1), in(2), "4.00", "strategy", strategy), "PENDING");
        wallet.checkRest();

        wallet.stands(in(1), "5.00", "0.00", "0.00");
        wallet.stands(in(2), "15.00", "0.00", "0.00");
        has(wallet.transfer("old", in(1), in(2), "1.00"), "SUCCEEDED");
        has(wallet.transfer("lost", in(1), in(2) + ":ghost", "2.00"), "destination-not-found");
    }

    @Test
    void tooManyOpenTransfersRefuseFurtherOnesToTheirPartitionAlone() {
        wallet.transfer("first", in(1), in(2), "1.00");
        LiveRun<Wallets> run = wallet.at(1);
        LiveRun.Entry entry = run.log().get(run.log().size() - 1);
        RunEvent<Wallets> begun = (RunEvent<Wallets>) run.event(entry).expanded(run.decided());
        RunPeers peers = new WalletState(run.tables().decided()).crossings().runs();
        for (int open = 1; open < 1 << 18; open++) {
            peers.stage(begun, 2, 0, entry.moment());
        }
        peers.flush();

        has(wallet.transfer("t", in(1), in(2), "1.00"), "OVERLOADED");
        has(wallet.transfer("t", in(1), in(2), "1.00", "strategy", "tcc"), "OVERLOADED");
        has(wallet.transfer("u", in(1), in(3), "1.00"), "PENDING");

        wallet.carryAll();
        has(wallet.transfer("t", in(1), in(2), "1.00"), "PENDING");
        has(wallet.call("GET /v1/audit/in-transit", Map.of()), "'total':1");
    }

    private List<Command<Wallets>> steps(int from, int to) {
        return wallet.at(from).stepsFor(wallet.at(to));
    }
}
