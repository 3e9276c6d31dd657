package io.windlass.server.simulation.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.hotel.StayRun;
import io.windlass.features.payment.PaymentRun;
import io.windlass.features.payment.RestoreRun;
import io.windlass.features.payment.WaitingRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.simulation.harness.SourceMutant;
import io.windlass.server.simulation.hotel.HotelSimulation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The simulations of hotels and payments, and planted bugs that each of them must find. */
class BookingMutantsTest {
    private static final int SEEDS_MAX = 1_000;
    private static final String FEATURES = "/src/main/java/io/windlass/features/";

    @TempDir
    private Path directory;

    /** A bug, and a part of the failure that it must cause. */
    private record Bug(String name, SourceMutant mutant, String failure) {
        Bug tryingFirst(long seed) {
            return new Bug(name, mutant.tryingFirst(seed), failure);
        }
    }

    /** Guests who pay from the wallet. */
    public static final class Stays implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return HotelSimulation.run(seed);
        }
    }

    /** Buyers and guests who pay by card. */
    public static final class Cards implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return PaymentSimulation.run(seed);
        }
    }

    /** The rules of payments with both providers, without a log. */
    public static final class Rules implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return PaymentRun.of(seed).failure();
        }
    }

    /** The rules of stays, without a log. */
    public static final class Bills implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return StayRun.of(seed).failure();
        }
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsInBills() {
        return find(
                Bills.class,
                bug("a change evades the policy", "hotel/billing/Amendment", "isWaived ||", "true ||", "the policy"),
                bug(
                        "a postponed stay keeps its deadline",
                        "hotel/state/StayRules",
                        "policy.refundPercent(today) == PERCENT",
                        "false",
                        ""),
                bug(
                        "an account pays no commission",
                        "hotel/state/StayFee",
                        "one.kept(), rate(one.number())",
                        "one.kept(), 0",
                        "the hotel's money"),
                bug("older stays are not converted", "hotel/legacy/UnconvertedStays", "candidates.set(row);", "", ""),
                bug(
                        "a check-out frees slept nights",
                        "hotel/state/Charges",
                        "line.date.isBefore(from)",
                        "false",
                        "the nights"),
                bug(
                        "a refund at the provider is made again",
                        "payment/orders/OrderCommand",
                        "order.total() - standing.gone()",
                        "order.total()",
                        ""));
    }

    @Seeds(60)
    void noRoomIsSoldTwiceAndNoMoneyIsLost(long seed) {
        assertEquals(Optional.empty(), HotelSimulation.run(seed));
    }

    @Seeds(20)
    void nobodyIsChargedTwiceAndTheLedgerAgreesWithTheProvider(long seed) {
        assertEquals(Optional.empty(), PaymentSimulation.run(seed));
    }

    @Seeds(20)
    void changesAndTheFrontDeskLeaveEachGuestWithThePriceOfTheStay(long seed) {
        assertEquals(Optional.empty(), FrontDeskSimulation.run(seed));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsAmongGuests() {
        return find(
                Stays.class,
                bug(
                        "a room is sold twice",
                        "hotel/state/Selling",
                        "night.left() < rooms",
                        "night.left() < rooms - 1",
                        "sold twice"),
                bug(
                        "money is kept after a cancellation",
                        "hotel/billing/CancelStay",
                        "state.rules().refundable(bill, firstOpen, today)",
                        "0",
                        "money"),
                bug(
                        "rooms of a payment on its way are given to others",
                        "hotel/billing/BillEditor",
                        "payments.collect(payment, now.stay(), user, returnUrl, ticket);",
                        "payments.collect(payment, now.stay(), user, returnUrl, ticket);"
                                + "charges = charges.holding(false, LocalDate.EPOCH);",
                        "sold twice"),
                bug(
                        "the difference of a shorter stay is kept",
                        "hotel/billing/BillEditor",
                        "payments.grant(-bill().unpaid());",
                        "payments.grant(credits.annulment().isPresent() ? -bill().unpaid() : 0);",
                        "money"),
                bug(
                        "a change holds no rooms while it is paid",
                        "hotel/state/Bill",
                        "one -> one.charges.held(night)",
                        "one -> 0",
                        "sold twice"),
                bug(
                        "an outcome is not noted, and comes again",
                        "hotel/billing/PaymentUpdated",
                        "state.channels().receive(cause.arrival()); int refusal",
                        "int refusal",
                        ""));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsAmongBuyers() {
        return find(
                Cards.class,
                bug(
                        "a message that comes twice counts twice",
                        "payment/sandbox/ProviderCommand",
                        "return event.equals(PAID) && !payment.get().isBooked()",
                        "return event.equals(PAID)",
                        "went back"),
                bug(
                        "an order can be paid twice",
                        "payment/charges/ShopCommand",
                        "other.isOpen() || other.isPaid()",
                        "other.isOpen()",
                        "charged twice"),
                bug(
                        "a stay that is cancelled on its page keeps a late charge",
                        "hotel/billing/CancelStay",
                        "today) : bill.total()",
                        "today) : 0",
                        "money"));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsInRandomRuns() {
        return find(
                Rules.class,
                bug(
                        "a second payment of an order charges again",
                        "payment/charges/ShopCommand",
                        "other.isOpen() || other.isPaid()",
                        "other.isOpen()",
                        "an order is paid twice"),
                bug(
                        "a message that comes twice counts twice",
                        "payment/sandbox/ProviderCommand",
                        "return event.equals(PAID) && !payment.get().isBooked()",
                        "return event.equals(PAID)",
                        "the ledger differs"),
                bug(
                        "refunds in parts are not added up",
                        "payment/state/PaymentStanding",
                        "get(index).left(), rest) - debts.unassigned()",
                        "get(index).amount(), payment.amount())",
                        "refund-too-large"),
                bug(
                        "the seller gets the fee as well",
                        "payment/charges/SalePostings",
                        "order.sellerId(), left - fee);",
                        "order.sellerId(), left);",
                        "the ledger differs"),
                bug(
                        "a request is repeated after Stripe has forgotten its key",
                        "payment/provider/StripeRequest",
                        "nowNanos - retry().firstNanos() > PLAN.totalNanos()",
                        "false",
                        "the provider has another sum"),
                bug(
                        "a lost answer fails a payout",
                        "payment/payouts/PayoutEvent",
                        "answer.isRefused()",
                        "!answer.isAbsent()",
                        "the provider has another sum"));
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsAfterTheCharge() {
        return find(
                Rules.class,
                bug(
                        "a failed refund stays booked",
                        "payment/refunds/Refunds",
                        "postings.restore(refund, purpose)",
                        "postings.note(reason)",
                        "the provider has another sum"),
                bug(
                        "a delivery takes the fee of its day",
                        "payment/charges/SalePostings",
                        "payment.hasRates()",
                        "false",
                        "entitled"),
                bug(
                        "one seller's dispute is taken from all",
                        "payment/claims/Allocation",
                        "if (isClear ||",
                        "if (true ||",
                        ""),
                bug(
                        "a lost dispute goes back to the seller",
                        "payment/state/Dispute",
                        "new Claims(0, 0, gone, 0)",
                        "Claims.NONE",
                        "entitled"),
                bug(
                                "a payout does not wait for the balance transactions",
                                "payment/state/Payout",
                                "feed.readSequence() < sequence",
                                "false",
                                "a payout has missed a dispute")
                        .tryingFirst(1_026),
                bug(
                        "a balance transaction is booked in each round",
                        "payment/reports/Matching",
                        "state.entries.put(after);",
                        "",
                        ""),
                bug(
                        "test money stays in the plain accounts",
                        "payment/modes/Sorting",
                        "!payment.isBooked() || from.equals(to)",
                        "true",
                        "the ledger differs"));
    }

    /** Payments at Stripe with restores. */
    public static final class Restores implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return RestoreRun.of(seed);
        }
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsAfterARestore() {
        return find(
                Restores.class,
                bug(
                        "requests do not wait for the feed",
                        "payment/stripe/StripeCalls",
                        "!one.isCaughtUp()",
                        "false",
                        "than it is entitled to"));
    }

    /** Payments at Stripe whose money waits. */
    public static final class Waits implements LongFunction<Optional<String>> {
        @Override
        public Optional<String> apply(long seed) {
            return WaitingRun.of(seed).failure();
        }
    }

    @TestFactory
    @Tag("planted-bugs")
    Stream<DynamicTest> plantedBugsWhileMoneyWaits() {
        return find(
                Waits.class,
                bug(
                        "a payout leaves without cover",
                        "payment/state/Payout",
                        "!standing.isManual() &&",
                        "false &&",
                        "a transfer exceeds"),
                bug(
                        "a transfer is repeated to a replaced account",
                        "payment/state/Payout",
                        "!account.equals(transfer.destination())",
                        "false",
                        "a replaced account"),
                bug(
                        "a sent payout is cancelled",
                        "payment/payouts/PayoutCommand",
                        "!payout.get().isWaiting()",
                        "false",
                        ""),
                bug("a delay holds nothing", "payment/charges/SalePostings", "days == 0", "true", "a transfer exceeds"),
                bug(
                        "a cancelled refund stays a debt",
                        "payment/refunds/Refunds",
                        "!reason.equals(CANCELLED)",
                        "true",
                        ""));
    }

    private static Bug bug(String name, String type, String before, String after, String failure) {
        String module = "verticles/" + type.substring(0, type.indexOf('/'));
        return new Bug(name, new SourceMutant(module + FEATURES + type + ".java", before, after), failure);
    }

    private Stream<DynamicTest> find(Class<? extends LongFunction<Optional<String>>> simulation, Bug... bugs) {
        return Stream.of(bugs).map(bug -> bug.mutant.test(bug.name, bug.failure, directory, simulation, SEEDS_MAX));
    }
}
