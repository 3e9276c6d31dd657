package io.windlass.features.wallet.tcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFixture;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.CommandId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The messages between partitions in every order, also in those that no partition sends them in.
 * The numbers are those of the ledger's list of protocol tests.
 */
class ProtocolTest {
    /** The partition of the fixture: what goes there from there takes every step all the same. */
    private static final int HERE = 1;

    private static final OpenGroup.Id ID =
            new OpenGroup.Id(Wallets.name(0, "carol"), CommandId.of("x").value());

    private final WalletFixture wallet = new WalletFixture();
    private int messages;

    @BeforeEach
    void open() {
        wallet.withCustomers("10.00", "alice", "shop");
    }

    /** T3. */
    @Test
    void aSecondCancelSetsNothingFree() {
        send(attempt("shop", 400));
        send(attempt("other", "shop", 300));
        send(end(false));
        send(end(false));
        stands("shop", "10.00", "0.00", "3.00");
    }

    /** T7. */
    @Test
    void aConfirmBehindACancelMovesNothing() {
        send(attempt("shop", 400));
        send(end(false));
        int logged = wallet.logged();

        send(end(true));

        assertEquals(logged, wallet.logged());
        stands("shop", "10.00", "0.00", "0.00");
    }

    /** T13: the number of the message is the fence, not a row or a clock. */
    @Test
    void aTryThatComesAgainWhenItsBranchIsForgottenReservesNothing() {
        send(end(false));
        Command<Wallets> late = number(attempt("shop", 400));
        wallet.submit(late);
        wallet.pass(Duration.ofDays(365));
        assertEquals(Optional.empty(), TccGroups.of(wallet.state()).branch(ID));

        wallet.submit(late);

        stands("shop", "10.00", "0.00", "0.00");
    }

    /** T8. */
    @Test
    void aCancelBehindAConfirmTakesNothingBack() {
        send(attempt("shop", 400));
        send(end(true));
        send(end(false));
        stands("shop", "14.00", "0.00", "0.00");
    }

    /** T9: a refused try is refused again, even if it could succeed now. */
    @Test
    void aCancelOfWhatWasRefusedSetsNothingFree() {
        wallet.act("shop", "freeze", "direction", "credit");
        send(attempt("shop", 400));
        send(end(false));
        wallet.act("shop", "unfreeze");
        send(attempt("shop", 400));
        assertEquals(Optional.of(WalletRejection.TRANSFER_CANCELLED), refusal());
        stands("shop", "10.00", "0.00", "0.00");
    }

    /** T10: the first try keeps its reservation and is paid. */
    @Test
    void anotherTryUnderTheSameIdReservesNothing() {
        send(attempt("shop", 400));
        send(attempt("shop", 500));
        assertTrue(refusal().isPresent());
        stands("shop", "10.00", "0.00", "4.00");
        send(end(true));
        stands("shop", "14.00", "0.00", "0.00");
    }

    /** T11: as one frame, in both orders. */
    @Test
    void aTryAndItsCancelMayStandInOneFrame() {
        wallet.live().submit(number(attempt("shop", 400)));
        wallet.live().submit(number(end(false)));
        wallet.live().commitAll();
        stands("shop", "10.00", "0.00", "0.00");
        wallet.live().submit(number(end(false)));
        wallet.live().submit(number(attempt("shop", 400)));
        wallet.live().commitAll();
        stands("shop", "10.00", "0.00", "0.00");
    }

    /** T12. */
    @Test
    void manyCancelsOfSomethingUnknownAreRememberedOnce() {
        for (int i = 0; i < 1_000; i++) {
            wallet.live().submit(number(end(false)));
        }
        wallet.live().commitAll();
        send(attempt("shop", 400));
        assertEquals(Optional.of(WalletRejection.TRANSFER_CANCELLED), refusal());
        // and then there is nothing to remember
        assertEquals(Optional.empty(), TccGroups.of(wallet.state()).branch(ID));
    }

    /** T14: without a try the receiver may still refuse, and the money is free again. */
    @Test
    void aFreezeBeforeTheCreditSetsTheMoneyFree() {
        TransferAcross across = across("t-1", "alice", "shop", 400);
        wallet.submit(across);
        stands("alice", "10.00", "4.00", "0.00");
        wallet.act("shop", "freeze", "direction", "credit");
        wallet.carry();
        stands("alice", "10.00", "0.00", "0.00");
        assertTrue(wallet.submit(across).startsWith("destination-frozen"));
    }

    /** T15: a confirm cannot fail, so the try has to know. */
    @Test
    void whatCouldNotBeConfirmedIsRefusedWhenItIsTried() {
        wallet.open("tokyo", "customer", "JPY");
        send(attempt("ghost", 1));
        assertEquals(Optional.of(WalletRejection.DESTINATION_NOT_FOUND), refusal());
        send(attempt("tokyo", 1));
        assertEquals(Optional.of(WalletRejection.CURRENCY_MISMATCH), refusal());
        send(attempt("first", "shop", Long.MAX_VALUE - 1_000));
        assertEquals(Optional.empty(), refusal());
        send(attempt("shop", 1));
        assertEquals(Optional.of(WalletRejection.BALANCE_OVERFLOW), refusal());
    }

    /** T16. */
    @Test
    void nobodyPaysHimselfByWayOfAnotherPartition() {
        String refused = wallet.submit(across("t-1", "alice", "alice", 400));
        assertTrue(refused.contains("same-account"), refused);
        stands("alice", "10.00", "0.00", "0.00");
    }

    /** T37: each pays the other all that he has. */
    @Test
    void twoWhoPayEachOtherAtOnceBothPay() {
        wallet.submit(across("t-1", "alice", "shop", 1_000));
        wallet.submit(across("t-2", "shop", "alice", 1_000));
        wallet.carry();
        stands("alice", "10.00", "0.00", "0.00");
        stands("shop", "10.00", "0.00", "0.00");
        assertTrue(wallet.submit(across("t-1", "alice", "shop", 1_000)).startsWith("DONE"));
        assertTrue(wallet.submit(across("t-2", "shop", "alice", 1_000)).startsWith("DONE"));
    }

    /** T40: the largest groups, with the same accounts in opposite order, at once. */
    @Test
    void largeGroupsWithTheSameAccountsDoNotWaitForEachOther() {
        GroupTransfer there = group("g-1", "alice", "shop");
        GroupTransfer back = group("g-2", "shop", "alice");
        wallet.submit(there);
        wallet.submit(back);
        wallet.carry();
        assertTrue(wallet.submit(there).startsWith("DONE"));
        assertTrue(wallet.submit(back).startsWith("DONE"));
        stands("alice", "10.00", "0.00", "0.00");
    }

    private GroupTransfer group(String id, String from, String to) {
        List<Leg> legs = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
            legs.add(new Leg(transfer(id, from, to, 10), Leg.HERE, HERE));
        }
        return new GroupTransfer(legs, true, false);
    }

    private TransferAcross across(String id, String from, String to, long amount) {
        return new TransferAcross(transfer(id, from, to, amount), HERE, true);
    }

    private Transfer transfer(String id, String from, String to, long amount) {
        int dollar = wallet.state().findCurrency("USD").orElseThrow().number();
        return Transfer.of(CommandId.of(id), 0, from, to, amount, dollar);
    }

    private TryBranch attempt(String to, long amount) {
        return attempt("x", to, amount);
    }

    /** A try that credits an account with money from another partition. */
    private TryBranch attempt(String id, String to, long amount) {
        Share share = Share.taken(0, transfer(id, "carol", to, amount), Leg.HERE);
        OpenGroup.Id group = new OpenGroup.Id(ID.account(), CommandId.of(id).value());
        return new TryBranch(new Arrival(0, 0), group, 0, List.of(share));
    }

    private static EndBranch end(boolean isConfirmed) {
        return new EndBranch(new Arrival(0, 0), ID, 0, isConfirmed);
    }

    private void send(Command<Wallets> message) {
        wallet.submit(number(message));
    }

    /** The next message of another partition. */
    private Command<Wallets> number(Command<Wallets> message) {
        messages++;
        Arrival arrival = new Arrival(ChannelAddress.of(HERE + 1, Crossings.SYSTEM), messages);
        return message instanceof TryBranch one
                ? new TryBranch(arrival, one.id(), one.tenant(), one.shares())
                : new EndBranch(arrival, ID, 0, ((EndBranch) message).isConfirmed());
    }

    /** The refusal of the message that came last. */
    private Optional<WalletRejection> refusal() {
        return ((BranchTried) wallet.lastEvent())
                .failure()
                .map(no -> no.denial().why());
    }

    private void stands(String account, String posted, String held, String incoming) {
        String found = wallet.account(account);
        String expected = "\"posted\":\"%s\",\"held\":\"%s\",\"incoming\":\"%s\"".formatted(posted, held, incoming);
        assertTrue(found.contains(expected), () -> found + " lacks " + expected);
    }
}
