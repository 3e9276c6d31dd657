package io.windlass.features.wallet.saga;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.home;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static io.windlass.features.wallet.PartitionedWallet.order;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.wallet.PartitionedWallet;
import io.windlass.features.wallet.WalletState;
import io.windlass.features.wallet.accounts.CurrencyCommand;
import io.windlass.features.wallet.holds.LegSamples;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.TransferOrder;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers while partitions are away or late; T numbers name the ledger's protocol tests. */
class OutageTest {
    private static final String IN_TRANSIT = "GET /v1/audit/in-transit";
    private static final String BOOKS = "GET /v1/audit/trial-balance";
    private static final String GROUP = "POST /v1/transfers/group";

    private final PartitionedWallet wallet = new PartitionedWallet().funded();

    /** T22: only holds have a deadline. */
    @Test
    void aHoldWhoseTimeEndsBeforeItsTryIsAnsweredExpiresOnBothSides() {
        wallet.call("POST /v1/holds", order("h", in(1), in(2), "4.00"), "expires_in", 1L);
        wallet.carry(1, 2);
        wallet.pass(Duration.ofSeconds(1));
        wallet.carry(2, 1);

        has(
                wallet.call(
                        "POST /v1/holds/{hold_id}/capture",
                        Map.of("hold_id", "h", "from_account", in(1), "transaction_id", "c")),
                "hold-expired");
        wallet.pass(Duration.ZERO);
        rest("10.00", "10.00");
    }

    /** T23. */
    @Test
    void moneyForAnAbsentParticipantStaysHeldWhileOthersGoOn() {
        for (int seconds : List.of(1, 60, 3_600)) {
            wallet.transfer("t-" + seconds, in(1), in(2), "1.00");
            wallet.transfer("other-" + seconds, in(1), in(3), "1.00");
            wallet.pass(Duration.ofSeconds(seconds));
            wallet.carryAll(2);
        }
        wallet.stands(in(1), "7.00", "3.00", "0.00");
        has(wallet.call(IN_TRANSIT, Map.of()), "'total':3,'rows':[{'transaction_id':'t-1'");

        rest("4.00", "13.00", "13.00");

        has(wallet.transfer("t-1", in(1), in(2), "1.00"), "'to_balance':'11.00'");
        has(wallet.transfer("t-60", in(1), in(2), "1.00"), "'to_balance':'12.00'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST /v1/transfers", "POST /v1/wallet/balance-transfer"})
    void aTransferIsPendingUntilItsReceiverAnswers(String route) {
        has(wallet.call(route, order("t", in(1), in(2), "1.00")), "'status':'PENDING'");

        rest("9.00", "11.00");

        has(wallet.call(route, order("t", in(1), in(2), "1.00")), "'status':'SUCCEEDED'");
    }

    /** T23, T35: the backlog for one partition is bounded. */
    @Test
    void aFullChannelRefusesTransfersToItsPartitionAlone() {
        Channels channels = new WalletState(wallet.at(1).tables().decided()).channels();
        int second = ChannelAddress.of(2, Crossings.SYSTEM);
        for (int sent = 0; sent < 1 << 18; sent++) {
            channels.send(new Moment(1, 1, 1), second, any -> new CurrencyCommand.AdoptEdition(1));
        }

        has(
                wallet.transfer("t", in(1), in(2), "1.00"),
                JsonText.of(TransferOrder.refusal(channels, 2).orElseThrow()));
        has(wallet.transfer("t", in(1), in(3), "1.00"), "PENDING");
    }

    /** T24. */
    @Test
    void participantsThatHaveTriedWaitForTheirCoordinator() {
        group(LegSamples.transfer(in(1), in(2), "1.00"), LegSamples.transfer(in(3), in(2), "2.00"));
        wallet.carry(1, 2);
        wallet.carry(1, 3);

        wallet.pass(Duration.ofHours(1));
        wallet.carryAll(1);

        wallet.stands(in(2), "10.00", "0.00", "3.00");
        wallet.stands(in(3), "10.00", "2.00", "0.00");
        rest("9.00", "13.00", "8.00");
    }

    /** T31, T32: a failure frees reservations, each once, and takes no posted money back. */
    @Test
    void aFailedStepIsCompensatedThoughTheReceiverHasSpentEverything() {
        group(LegSamples.transfer(in(1), in(2), "1.00"), LegSamples.transfer(in(3), in(2), "11.00"));
        wallet.carry(1, 2);

        has(wallet.transfer("more", in(2), "bank", "11.00"), "insufficient-funds");
        has(wallet.transfer("all", in(2), "bank", "10.00"), "DONE");

        rest("10.00", "0.00", "10.00");
    }

    /** T36. */
    @Test
    void moneyThatTheReceiverSeesCannotBeSpentByThePayer() {
        wallet.transfer("t", in(1), in(2), "4.00");
        wallet.carry(1, 2);

        wallet.stands(in(1), "10.00", "4.00", "0.00");
        wallet.stands(in(2), "14.00", "0.00", "0.00");
        has(wallet.call(BOOKS, Map.of()), "'balanced':true", "'posted_customers':'44.00','in_transit':'-4.00'");
        has(wallet.transfer("twice", in(1), "bank", "6.01"), "insufficient-funds");
        rest("6.00", "14.00");
    }

    /** T37; {@code -Dwindlass.pairs=1000000} runs it in full size. */
    @Test
    void manySagasInOppositeDirectionsAllEnd() {
        int pairs = Integer.getInteger("windlass.pairs", 50);
        for (int i = 1; i <= pairs; i++) {
            has(wallet.transfer("t-" + i, in(1), in(2), "0.01"), "PENDING");
            has(wallet.transfer("t-" + i, in(2), in(1), "0.01"), "PENDING");
            if (i % 7 == 0) {
                wallet.carry(1 + i % 2, 2 - i % 2);
            }
        }

        rest("10.00", "10.00");
    }

    /** T41. */
    @Test
    void theLargestGroupMovesNothingUntilItsLastPartitionIsBack() {
        Object[] legs = new Object[64];
        Arrays.setAll(legs, i -> LegSamples.transfer(in(1 + i % 4), in(1 + (i + 1) % 4), "0.0" + (1 + i % 4)));
        group(legs);

        wallet.carryAll(4);
        wallet.pass(Duration.ofHours(1));
        // Only the net debit of an account is held.
        wallet.stands(in(1), "10.00", "0.00", "0.64");
        wallet.stands(in(3), "10.00", "0.16", "0.32");

        rest("10.48", "9.84", "9.84", "9.84");
    }

    /** T45, for the requests that can be pending: each body, while it waits and afterwards. */
    @Test
    void aRepeatedRequestGetsItsAnswerAndAnotherAmountAMismatch() {
        wallet.transfer("paid", in(1), in(2), "3.00");
        wallet.hold("open", in(1), "", "3.00");
        wallet.carryAll();
        for (String to : List.of(in(2), in(2) + ":ghost")) {
            repeat(amount -> wallet.transfer("saga" + to, in(1), to, amount));
            repeat(amount -> wallet.transfer("tcc" + to, in(1), to, amount, "strategy", "tcc"));
            repeat(amount -> wallet.hold("hold" + to, in(1), to, amount));
            repeat(amount -> wallet.onHold("capture", "open", in(1), to, "to_account", to, "amount", amount));
            repeat(amount -> wallet.group(
                    "g" + to, LegSamples.transfer(in(1), to, amount), LegSamples.transfer(in(3), to, "1")));
            repeat(amount ->
                    wallet.group("h" + to, LegSamples.transfer(in(1), to, amount), LegSamples.hold(to, in(3), "1")));
        }
        repeat(amount -> wallet.call(
                "POST /v1/transfers/{transfer_id}/reverse",
                Map.of("transfer_id", "paid", "from_account", in(1)),
                "transaction_id",
                "r",
                "amount",
                amount));
        wallet.stands(in(1), "6.60", "3.00", "0.00");
    }

    private void repeat(UnaryOperator<String> request) {
        for (boolean isPending : List.of(true, false)) {
            String first = request.apply("0.10");
            assertEquals(isPending, first.startsWith("PENDING"), first);
            assertEquals(first, request.apply("0.1"));
            has(request.apply("0.20"), "idempotency-mismatch");
            wallet.carryAll();
        }
    }

    /** T38. */
    @Test
    void wholeBalancesGoRoundACircle() {
        for (int round = 0; round < 20; round++) {
            String strategy = round % 2 == 0 ? "saga" : "tcc";
            for (String expected : List.of("PENDING", "DONE")) {
                for (int from = 1; from <= 3; from++) {
                    has(
                            wallet.transfer("t-" + round, in(from), in(from % 3 + 1), "10.00", "strategy", strategy),
                            expected);
                }
                rest("10.00", "10.00", "10.00");
            }
        }
    }

    /** T44; {@code -Dwindlass.holds=1000000} runs it in full size. */
    @Test
    void holdsThatExpireAtOnceAreFreedAThousandAtATime() {
        int holds = Integer.getInteger("windlass.holds", 3_000);
        LiveRun<Wallets> run = wallet.at(home("bank"));
        int dollar = run.decided().findCurrency("USD").orElseThrow().number();
        for (int i = 0; i < holds; i++) {
            run.submit(new PlaceHold(Transfer.of(CommandId.of("h-" + i), 0, "bank", "", 1, dollar), 1));
        }
        run.commitAll();

        for (int left = holds; left > 0; left -= 1_000) {
            assertEquals(
                    left, run.decided().find(0, "bank").orElseThrow().standing().held());
            wallet.pass(Duration.ofSeconds(1));
        }
        wallet.stands("bank", "-40.00", "0.00", "0.00");
    }

    @Test
    void aGroupWhoseIdsDoNotFitIntoAMessageIsRefused() {
        String far = in(2) + ":" + "x".repeat(250);
        List<Object> legs = new ArrayList<>(List.of(LegSamples.transfer(in(1), in(2), "1.00")));
        legs.addAll(Collections.nCopies(63, LegSamples.transfer(far + "a", far + "b", "1.00")));

        has(wallet.call(GROUP, Map.of("transaction_id", "g".repeat(256), "legs", legs)), "invalid-field legs");
        has(wallet.call(GROUP, Map.of("transaction_id", "g", "legs", legs)), "PENDING");
        rest("10.00", "10.00");
    }

    private void group(Object... legs) {
        has(wallet.call(GROUP, Map.of("transaction_id", "g", "legs", List.of(legs))), "PENDING");
    }

    /** Heals everything; the customers of the first partitions then have these balances. */
    private void rest(String... posted) {
        wallet.carryAll();
        for (int i = 0; i < posted.length; i++) {
            wallet.stands(in(i + 1), posted[i], "0.00", "0.00");
        }
        has(wallet.call(IN_TRANSIT, Map.of()), "'total':0");
        has(wallet.call(BOOKS, Map.of()), "'balanced':true", "'in_transit':'0.00'");
    }
}
