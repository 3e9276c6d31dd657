package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.PartitionParityProperties.Call;
import io.windlass.features.wallet.accounts.PrefixCommand;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.feature.contract.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Accounts named like {@code users:17:main} that were opened without affinity. */
class SpreadPrefixProperties {
    private static final Map<Object, String> USERS = IntStream.rangeClosed(1, 4)
            .boxed()
            .collect(Collectors.toMap(PartitionedWallet::in, SpreadPrefixProperties::userIn));
    private static final String STALE = JsonText.of(SharedTable.STALE);

    @Test
    void theAccountsOfAPrefixLiveInAllPartitionsWhetherItIsDeclaredBeforeOrAfterASplit() {
        PartitionedWallet early = withUsers(withBanks(1));
        early.split();
        early.split();
        PartitionedWallet late = withBanks(2);
        late.split();
        for (PartitionedWallet wallet : List.of(early, withUsers(late), withUsers(withBanks(4)))) {
            for (int partition = 1; partition <= 4; partition++) {
                assertTrue(
                        wallet.committed(partition).find(0, userIn(partition)).isPresent());
                wallet.stands(userIn(partition), "10.00", "0.00", "0.00");
            }
        }
    }

    @Test
    void theFirstAccountOfAPrefixDecidesForAll() {
        PartitionedWallet wallet = withUsers(withBanks(4));
        has(wallet.open("family:a", "customer", "affinity", true), "CREATED");
        assertRefused(wallet, "family:b", false, "exist with affinity");
        Map.of("users:new", true, "hotel:h1", false, "payments:fees", false)
                .forEach((id, affinity) -> has(
                        assertThrows(AssertionError.class, () -> wallet.open(id, "customer", "affinity", affinity))
                                .getMessage(),
                        affinity ? "spread" : "the server opens"));
        wallet.stands("family:a", "0.00", "0.00", "0.00");
    }

    @Test
    void aRepeatedOpeningCompletesOneThatWasInterrupted() {
        PartitionedWallet wallet = withBanks(4);
        wallet.submit(PartitionedWallet.home("users"), new PrefixCommand.ReservePrefix(0, "users:"));
        assertRefused(wallet, "users:new", true, "spread");
        withUsers(wallet).checkRest();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void anIdThatWasRefusedBeforeThePrefixSpreadStaysRefused(int partitions) {
        PartitionedWallet wallet = withBanks(partitions);
        for (String user : USERS.values()) {
            has(wallet.transfer("t", user, "fees", "1.00"), "source-not-found");
            has(wallet.hold("h", user, "", "1.00"), "source-not-found");
            has(wallet.finish("g", leg(user, "fees"), leg(user, "bank")), "source-not-found");
            has(wallet.transfer(user, "bank", user, "1.00"), "destination-not-found");
        }
        wallet.split();
        withUsers(wallet).split();
        for (String user : USERS.values()) {
            has(wallet.open(user, "customer", "affinity", false), "DONE");
            has(wallet.transfer("t", user, "fees", "1.00"), "source-not-found");
            has(
                    wallet.call(
                            "GET /v1/transfers/{transaction_id}", Map.of("transaction_id", "t", "from_account", user)),
                    "source-not-found");
            wallet.hold("h", user, "", "1.00");
            wallet.finish("g", leg(user, "fees"), leg(user, "bank"));
            wallet.transfer(user, "bank", user, "1.00");
            wallet.stands(user, "10.00", "0.00", "0.00");
        }
        wallet.checkRest();
    }

    @Test
    void anAccountWithMoreRefusedIdsThanItCanKeepIsNotOpened() {
        PartitionedWallet wallet = withBanks(2);
        for (int i = 0; i <= 1_000; i++) {
            wallet.transfer("t" + i, "users:1", "fees", "1.00");
        }

        assertRefused(wallet, "users:1", false, "choose another id");
        has(wallet.open("users:2", "customer", "affinity", false), "CREATED");
    }

    private static Map<String, Object> leg(String from, String to) {
        return Map.of("from_account", from, "to_account", to, "amount", "1.00", "currency", "USD");
    }

    @Test
    void theNumberOfPrefixesIsBounded() {
        PartitionedWallet wallet = withBanks(1);
        for (int i = 0; i < Prefixes.COUNT_MAX; i++) {
            wallet.submit(1, new PrefixCommand.ReservePrefix(0, i + ":"));
        }
        assertRefused(wallet, "users:1", false, "spread already");
    }

    @Seeds(3)
    void neitherSplitsNorAnEdgeThatIsBehindChangeAnOutcome(long seed) {
        Random random = new Random(seed);
        PartitionedWallet one = withUsers(withBanks(1));
        PartitionedWallet many = withBanks(2);
        SharedTable old = many.at(1).shared();
        withUsers(many);
        List<Call> calls = new ArrayList<>();
        for (int step = 1; step <= 150; step++) {
            calls.add(PartitionParityProperties.next(random, calls));
            Call call = new Call(
                    calls.get(step - 1).endpoint(), renamed(calls.get(step - 1).fields()));
            String expected = PartitionParityProperties.outcome(one, call);
            many.useCatalog(old);
            if (many.answer(call.endpoint(), call.fields()) instanceof Rejected) {
                assertEquals(expected, PartitionParityProperties.outcome(many, call), call::toString);
            }
            many.carryAll();
            many.learn();
            assertEquals(
                    PartitionParityProperties.outcome(one, call),
                    PartitionParityProperties.outcome(many, call),
                    call::toString);
            if (step % 60 == 0) {
                many.split();
            }
        }
        many.checkRest();
        for (String user : USERS.values()) {
            assertEquals(WalletSplitProperties.funds(one, user), WalletSplitProperties.funds(many, user));
        }
    }

    @Test
    void anEdgeThatIsBehindIsToldToAskAgain() {
        PartitionedWallet wallet = withBanks(4);
        SharedTable old = wallet.at(1).shared();
        String user = userIn(1 + PartitionedWallet.home("users") % 4);
        withUsers(wallet).hold("h", user, "", "1.00");
        has(wallet.findHold("h", user), "'HELD'");
        wallet.useCatalog(old);
        for (String path : List.of("", "/balance", "/statement")) {
            assertEquals(STALE, wallet.read(user, path));
        }
        assertEquals(STALE, wallet.findHold("h", user));
        assertEquals(STALE, wallet.act(user, "close"));
        assertRefused(wallet, user, true, "spread");
    }

    private static void assertRefused(PartitionedWallet wallet, String id, boolean affinity, String cause) {
        Map<String, Object> fields = Map.of("account_id", id, "currency", "USD", "affinity", affinity);
        has(((Malformed) wallet.answer("PUT /v1/accounts/{account_id}", fields)).detail(), cause);
    }

    private static String userIn(int partition) {
        return IntStream.range(0, 100)
                .mapToObj(number -> "users:" + number + ":main")
                .filter(id -> PartitionedWallet.home(SpreadPrefix.routed(id)) == partition)
                .findFirst()
                .orElseThrow();
    }

    private static PartitionedWallet withBanks(int partitions) {
        PartitionedWallet wallet = new PartitionedWallet(partitions);
        wallet.open("bank", "external");
        wallet.open("fees", "system");
        return wallet;
    }

    private static PartitionedWallet withUsers(PartitionedWallet wallet) {
        for (int partition = 1; partition <= 4; partition++) {
            has(wallet.open(userIn(partition), "customer", "affinity", false), "CREATED");
            wallet.transfer("fund-" + partition, "bank", userIn(partition), "10.00");
        }
        return wallet;
    }

    private static Map<String, Object> renamed(Map<?, ?> fields) {
        Map<String, Object> renamed = new HashMap<>();
        fields.forEach(
                (name, value) -> renamed.put((String) name, USERS.containsKey(value) ? USERS.get(value) : value));
        if (fields.get("legs") instanceof List<?> legs) {
            renamed.put(
                    "legs", legs.stream().map(leg -> renamed((Map<?, ?>) leg)).toList());
        }
        return renamed;
    }
}
