package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.server.config.Systems;
import io.windlass.server.partitions.Replicas;
import io.windlass.server.systems.Features;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The contract of every feature of this server, tried without its author's help. */
class FeatureContractTest {
    private static final int STEPS = 2_000;
    private static final List<Feature<?>> FEATURES = Features.all();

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

    @TestFactory
    Stream<DynamicTest> chosenRequestsKeepTheContract() {
        return forEach(feature -> ContractScripts.run(feature).checkReplay());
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
