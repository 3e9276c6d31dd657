package io.windlass.features.wallet.orders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Source;
import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.WalletState;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.EndTransfer;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Other features order transfers and accounts. */
class WalletOrdersTest {
    private static final int HERE = 1;
    private static final int ELSEWHERE = 2;
    private static final int SYSTEM = 0x7E;
    private static final int ORDERER = ChannelAddress.of(HERE, SYSTEM);
    private static final int ANSWER = 0x7E05;
    private static final long FIVE = 500;

    private final WalletFixture wallet = new WalletFixture().withCustomers("10", "alice", "shop");
    private final int dollar =
            wallet.state().findCurrency("USD").map(Currency::number).orElseThrow();
    private long sent;

    @Test
    void anOrderMovesMoneyAndTellsIt() {
        order("t-1", "alice", HERE);
        assertEquals(List.of("s-t-1 done"), outcomes());
        assertTrue(wallet.account("alice").contains("\"posted\":\"5.00\""));
        assertTrue(wallet.account("shop").contains("\"posted\":\"15.00\""));
    }

    @Test
    void anOrderThatArrivesTwiceMovesMoneyOnce() {
        OrderTransfer order = order("t-1", "alice", HERE);
        wallet.submit(order);
        assertEquals(1, outcomes().size());
        assertTrue(wallet.account("alice").contains("\"posted\":\"5.00\""));
    }

    @Test
    void aRefusalTellsWhatIsThere() {
        order("t-1", "alice", HERE);
        order("t-2", "alice", HERE);
        order("t-3", "alice", HERE);
        order("t-4", "nobody", HERE);
        assertEquals(
                List.of("s-t-1 done", "s-t-2 done", "s-t-3 insufficient-funds 0", "s-t-4 source-not-found 0"),
                outcomes());
    }

    @Test
    void anIdThatAClientHasUsedPaysForNothing() {
        wallet.transfer("t-1", "alice", "shop", "5");
        order("t-1", "alice", HERE);
        assertEquals(List.of("s-t-1 idempotency-mismatch 0"), outcomes());
        assertTrue(wallet.account("alice").contains("\"posted\":\"5.00\""));
    }

    @Test
    void theOutcomeOfATransferToAnotherPartitionComesWhenItEnds() {
        order("t-1", "alice", ELSEWHERE);
        assertEquals(List.of(), outcomes());
        assertTrue(wallet.account("alice").contains("\"held\":\"5.00\""));
        Transfer transfer = transfer("t-1", "alice");
        wallet.submit(new EndTransfer(
                new Arrival(ChannelAddress.of(ELSEWHERE, Crossings.SYSTEM), 1),
                transfer.from().name(),
                transfer.id().value(),
                Optional.of(WalletRejection.DESTINATION_FROZEN),
                0,
                1,
                1));
        assertEquals(List.of("s-t-1 destination-frozen 0"), outcomes());
        assertTrue(wallet.account("alice").contains("\"available\":\"10.00\""));
    }

    @Test
    void anOrderedAccountIsOpenedOnce() {
        OpenAccount opening = new OpenAccount(0, "hotel:h1", dollar, AccountKind.SYSTEM, 0, Metadata.NONE);
        wallet.submit(new OrderAccount(next(), opening));
        wallet.submit(new OrderAccount(next(), opening));
        assertTrue(wallet.account("hotel:h1").contains("\"kind\":\"system\""));
        Event<Wallets> last = wallet.lastEvent();
        assertTrue(last instanceof AccountOrdered, () -> "opened twice: " + last);
    }

    private OrderTransfer order(String id, String from, int partition) {
        OrderTransfer order = new OrderTransfer(next(), ANSWER, "s-" + id, transfer(id, from), partition);
        wallet.submit(order);
        return order;
    }

    private Transfer transfer(String id, String from) {
        return Transfer.of(CommandId.of(id), 0, from, "shop", FIVE, dollar);
    }

    private Arrival next() {
        return new Arrival(ORDERER, ++sent);
    }

    private List<String> outcomes() {
        Wallets committed = new WalletState(wallet.live().tables().committed());
        return Mail.to(SYSTEM, committed).stream().map(WalletOrdersTest::words).toList();
    }

    private static String words(byte[] message) {
        Source source = new Source(message);
        assertEquals(ANSWER, source.u16());
        assertEquals(
                ChannelAddress.of(HERE, Crossings.SYSTEM), Arrival.read(source).from());
        TransferOutcome outcome = TransferOutcome.read(source);
        assertEquals(0, source.remaining());
        return outcome.subject()
                + outcome.rejection()
                        .map(why -> " " + why.code() + " " + outcome.available())
                        .orElse(" done");
    }
}
