package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.ScriptedRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.config.Systems;
import io.windlass.server.partitions.Replicas;
import io.windlass.server.systems.Features;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The contract of every feature of this server, tried without its author's help. */
class FeatureContractTest {
    private static final int STEPS = 2_000;
    private static final int RUNS = 60;

    /** The same instances for all questions about coverage, which then share their runs. */
    private static final List<Feature<?>> FEATURES = Features.all();

    /** {@code HotelContractTest} has runs of chosen endpoints, which reach further. */
    private static final List<Feature<?>> COVERED =
            FEATURES.stream().filter(one -> !one.name().equals("hotel")).toList();

    /** Messages that only other features cause; the tests of those features meet them. */
    private static final Set<String> ORDERED = Set.of(
            "TransferOrdered",
            "AccountOrdered",
            "TransferSettled",
            "PostedAgain",
            "NoticeTaken",
            "Reconciled",
            "Resolved",
            "SessionNoted",
            "RefundNoted",
            "PaymentOrdered",
            "CheckoutOrdered",
            "OrderedSettled",
            "BuyerErased",
            "PaymentEnded",
            "PaymentWithdrawn",
            "PaymentReleased",
            "RefundAskedAgain",
            "PayoutEnded",
            "ChargeReported",
            "Corrected",
            "NightStarted",
            "PaymentRetried",
            "ReviewNoted",
            "ReviewDeferred",
            "PayoutNoted",
            "TransferRequested",
            "TransferResumed",
            "BooksOpened",
            "PayoutStopped",
            "ReportsNoted",
            "DisputeLookedUp",
            "ChargeLookedUp",
            "EntryCorrected",
            "RefundCompleted",
            "EntryFound",
            "OrderRefunded",
            "OrderDelivered",
            "PayoutBegun",
            "PayoutRequested",
            "CaptureRefused",
            "Confirmed payment");

    /**
     * The node, a token or an upgrade causes these; {@code AccessIT} and the tests of their
     * features have them.
     */
    private static final Set<String> OF_ACCESS =
            Set.of("TokenSecretSet", "ActionRecorded", "Invited", "Announced", "AttemptRefused");

    /** Stripes need several partitions; {@code StripeTest} and the simulation have them. */
    private static final Set<String> STRIPED =
            Set.of("AccountStriped", "StripesOrdered", "StripeSynced", "StripeReported");

    /**
     * Captures have a run of their own below. Groups with hold legs need a channel to each
     * partition; {@code HoldGroupTest}, {@code CaptureAcrossTest} and the simulation have them.
     */
    private static final Set<String> HELD = Set.of(
            "HoldGroupBegun",
            "HoldGroupEnded",
            "PartTried",
            "PartHeard",
            "PartEnded",
            "HoldCaptured",
            "CaptureBegun",
            "CaptureEnded");

    /** These need hundreds of batches in one partition; {@code StoredIndexTest} has them. */
    private static final Set<String> INDEXED = Set.of("IndexStored", "StoredTrimmed", "Compacted");

    /** Events of Kafka's transactions, which {@code TransactionsModelTest} meets and replays. */
    private static final Pattern TRANSACTIONAL =
            Pattern.compile("Transactions?(Initialized|Extended|Ended|Expired)|Markers.*"
                    + "|ProducerEnlisted|OffsetsStaged|EnlistmentForgotten");

    /** These need an upgrade, several logs or a fresh receipt; the tests of the queue have them. */
    private static final Set<String> OF_QUEUE = Set.of(
            "TopicPut",
            "TopicsCopied",
            "CopiesConfirmed",
            "Extended",
            "KeysNoted",
            "ParcelsStaged",
            "ParcelReceived",
            "ParcelsConfirmed",
            "ParcelsOverdue");

    /**
     * Only a cluster that writes format 2 logs these; {@code RunParityProperties} and the
     * simulation have them.
     */
    private static final Set<String> OF_FORMAT_2 = Set.of(
            "BranchEnded",
            "BranchPaid",
            "CreditDecided",
            "GroupEnded",
            "GroupHeard",
            "SeasonClosed",
            "TransferEnded",
            "TransferReserved");

    /** Events that random requests do not reach, each with a test that does. */
    private static final Map<String, String> OF_TESTS = Map.ofEntries(
            Map.entry("MembersPurged", "RangeRemovalTest"),
            Map.entry("SharingExpired", "FriendshipModelTest"),
            Map.entry("Archived payment", "ArchivedPaymentsTest"),
            Map.entry("Restored payment", "ArchivedPaymentsTest"),
            Map.entry("GroupPushed", "MetricsIT"),
            Map.entry("NewerEntriesChanged", "EntriesTest"),
            Map.entry("RetentionSet", "SharedRetentionTest"),
            Map.entry("KeyExpirySet", "KeysTest"),
            Map.entry("KeyRemoved", "KeysTest"),
            Map.entry("SignOutMerged", "UsersTest"),
            Map.entry("FragmentAppended", "LargeBatchesTest"),
            Map.entry("FragmentsForgotten", "EveryTableTest"),
            Map.entry("ProducersEvicted", "EvictProducersTest"),
            Map.entry("ClaimAssigned", "DebtsTest"),
            Map.entry("ProviderFirstUsed", "StripeAccountsTest"),
            Map.entry("EntryAssigned", "BalanceEntriesTest"),
            Map.entry("EvidenceDueNoted", "BalanceEntriesTest"),
            Map.entry("PayoutDeferred", "BalanceEntriesTest"),
            Map.entry("MismatchAccepted", "ReconciliationTest"),
            Map.entry("MismatchReferred", "ReconciliationTest"),
            Map.entry("MismatchesAdded", "ReconciliationTest"));

    /** These routes answer with a whole document, and have just set this member. */
    private static final Set<String> NEVER_NULL =
            Set.of("POST /v1/keys/{key_id}/expire expires_at", "POST /v1/users/{user_id}/sign-out signed_out_at");

    @BeforeAll
    static void currenciesAreLent() {
        LentTables.lend(new WalletFeature());
    }

    @Seeds(3)
    void everyFeatureKeepsTheContract(long seed) {
        Features.all().forEach(feature -> FeatureContract.check(feature, seed, STEPS));
    }

    @Seeds(3)
    void noFeatureSeesWhatHasLeftMemory(long seed) {
        Features.all().forEach(feature -> FeatureContract.checkAgeing(feature, seed, STEPS));
    }

    /** A run does not check a message that it never meets. */
    @Tag("release")
    @TestFactory
    Stream<DynamicTest> runsMeetEveryKindOfEvent() {
        return forEach(COVERED, feature -> {
            Set<String> scripted = ContractScripts.run(feature).eventsMet();
            Set<String> missing = FeatureContract.eventsNotMet(
                    feature,
                    RUNS,
                    STEPS,
                    name -> ORDERED.contains(name)
                            || OF_ACCESS.contains(name)
                            || STRIPED.contains(name)
                            || INDEXED.contains(name)
                            || scripted.contains(name)
                            || OF_QUEUE.contains(name)
                            || TRANSACTIONAL.matcher(name).matches()
                            || OF_FORMAT_2.contains(name)
                            || OF_TESTS.containsKey(name)
                            || HELD.contains(name));
            assertEquals(Set.of(), missing);
        });
    }

    /** Among all endpoints of the wallet, a capture seldom finds its hold. */
    @Tag("release")
    @Test
    void runsOfTheEndpointsOfHoldsMeetACapture() {
        String paths = "/v1/accounts/\\{account_id}|/v1/holds|/v1/holds/.*/capture";
        assertTrue(LongStream.rangeClosed(1, RUNS)
                .mapToObj(seed -> FeatureContract.eventsMet(new WalletFeature(), paths, seed, STEPS))
                .anyMatch(met -> met.contains("HoldCaptured")));
    }

    /** Documentation of what never happens is wrong. */
    @Tag("release")
    @TestFactory
    Stream<DynamicTest> runsMeetEveryKindOfAnswer() {
        return forEach(COVERED, feature -> {
            ScriptedRun script = ContractScripts.run(feature);
            Set<String> missing = FeatureContract.answersNotMet(
                    feature,
                    RUNS,
                    STEPS,
                    name -> isMetElsewhere(name)
                            || NEVER_NULL.contains(name)
                            || script.answersMet().contains(name));
            assertEquals(Set.of(), missing);
        });
    }

    /**
     * {@code StripeTest}, {@code CaptureAcrossTest}, {@code EndUserIT}, {@code PaymentContractTest} and {@code
     * OutageTest} have these answers.
     */
    private static boolean isMetElsewhere(String answer) {
        return answer.endsWith("stripes")
                || answer.endsWith("/export next_part")
                || answer.matches(".*/(payments|payouts|refunds|disputes|sellers|orders|psp)\\b.*")
                || answer.contains("/holds/{hold_id}/capture")
                || answer.endsWith("/reverse PENDING");
    }

    /** The case that packed kinds are made for is the hardest one to come upon by chance. */
    @Tag("release")
    @TestFactory
    Stream<DynamicTest> runsMeetTheUsualPackedCommandAndItsRepetition() {
        return forEach(feature -> assertEquals(Set.of(), FeatureContract.packedNotMet(feature, RUNS, STEPS)));
    }

    /** The ledger keeps its entries, so the wallet erases nothing. */
    @TestFactory
    Stream<DynamicTest> everySystemThatKnowsUsersExportsAndErasesThem() {
        return forEach(feature -> {
            boolean knowsUsers = !feature.access().users().isEmpty()
                    || feature.endpoints().stream()
                            .flatMap(one -> one.fields().stream())
                            .anyMatch(field -> field.name().matches("user(s|_id)?|owner"));
            List<String> routes = OptionalParts.userRoutes(feature);
            assertEquals(knowsUsers, routes.stream().anyMatch(route -> route.startsWith("GET")));
            assertEquals(
                    knowsUsers && !(feature instanceof WalletFeature),
                    routes.stream().anyMatch(route -> !route.startsWith("GET")));
            for (String route : routes) {
                assertTrue(
                        feature.endpoints().stream()
                                .filter(one -> !route.startsWith("GET")
                                        || feature.access().users().containsKey(one.number()))
                                .anyMatch(one -> (one.method() + " " + one.path())
                                        .replaceAll("[{]\\w+", "{")
                                        .equals(route.replaceAll("[?].*", ""))),
                        route);
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> grantsNameEverySystemAsItDeclares() {
        return forEach(Features.all(), feature -> {
            String system = feature.access().system();
            assertTrue(Systems.IN_GRANTS.names().contains(system));
            assertEquals(
                    !feature.access().names().isEmpty(),
                    Systems.IN_GRANTS.prefixed().contains(system));
        });
    }

    @Test
    void numbersOfMessagesAreUniqueOverAllFeatures() {
        FeatureContract.checkNumbers(Features.all());
    }

    @Test
    void numbersOfEndpointsAreUniqueOverAllFeatures() {
        FeatureContract.checkEndpoints(Features.all());
    }

    @TestFactory
    Stream<DynamicTest> everyFieldTakesItsOwnExample() {
        return forEach(FeatureContract::checkExamples);
    }

    @TestFactory
    Stream<DynamicTest> everyFeatureTellsItsRefusals() {
        return forEach(feature -> assertTrue(!feature.rejections().isEmpty()));
    }

    private static Stream<DynamicTest> forEach(Consumer<Feature<?>> check) {
        return forEach(FEATURES, check);
    }

    private static Stream<DynamicTest> forEach(List<Feature<?>> features, Consumer<Feature<?>> check) {
        return features.stream().map(feature -> DynamicTest.dynamicTest(feature.name(), () -> check.accept(feature)));
    }

    @TestFactory
    Stream<DynamicTest> everyTableOfMoneyAndLiveDividesInASplit() {
        return forEach(
                Stream.of("money", "live")
                        .flatMap(group -> Replicas.features(FEATURES, group).stream())
                        .distinct()
                        .toList(),
                feature -> assertEquals(
                        List.of(), SplittableFeature.divisionOf(feature).missing(feature.tables())));
    }
}
