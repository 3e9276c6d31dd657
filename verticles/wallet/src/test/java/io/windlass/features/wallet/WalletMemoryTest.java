package io.windlass.features.wallet;

import static io.windlass.features.wallet.PartitionedWallet.has;
import static io.windlass.features.wallet.PartitionedWallet.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Tenants;
import io.windlass.kernel.table.RowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The holders of the wallet's rows, and the requests that need memory. */
class WalletMemoryTest {
    private final PartitionedWallet wallet = new PartitionedWallet(2).funded();

    @Test
    void movingMoneyNeedsNoMemory() {
        for (String to : List.of(in(2), in(3))) {
            wallet.hold("h" + to, in(1), "", "1.00");
            grows(Growth.NONE, () -> wallet.transfer("t" + to, in(1), to, "0.10"));
            grows(Growth.NONE, () -> wallet.transfer("n" + to, "bank", to, "0.10", "reference", "r"));
            grows(Growth.NONE, () -> wallet.transfer("c" + to, in(1), to, "0.10", "strategy", "tcc"));
            grows(Growth.NONE, () -> wallet.group("g" + to, leg(to), leg("bank")));
            grows(Growth.NONE, () -> wallet.onHold("capture", "h" + to, in(1), "p" + to, "to_account", to));
        }
        has(wallet.read(in(1), ""), "'posted':'7.20'");
    }

    @Test
    void holdsAccountsAndLongerMetadataNeedMemory() {
        grows(Growth.CHANGE, () -> wallet.hold("near", in(1), in(2), "1.00"));
        grows(Growth.CHANGE, () -> wallet.hold("far", in(1), in(3), "1.00"));
        grows(Growth.NEW_ITEM, () -> wallet.open("new", "customer"));
        grows(Growth.NONE, () -> wallet.open("new", "customer"));
        grows(Growth.CHANGE, () -> wallet.act("new", "metadata", "metadata", Map.of("a", "long")));
        grows(Growth.NONE, () -> wallet.act("new", "metadata", "metadata", Map.of("a", "b")));
        grows(Growth.NONE, () -> wallet.act("new", "freeze", "direction", "credit"));
    }

    @Test
    void rowsAreChargedToTheTenantOfTheirAccount() {
        wallet.hold("in", in(3), in(1), "1.00");
        wallet.hold("out", in(1), in(2), "1.00");
        wallet.carryAll();
        wallet.transfer("t", in(1), in(3), "1.00");
        wallet.group("g", leg(in(3)), leg(in(4)));

        WalletFeature feature = new WalletFeature();
        Wallets state = wallet.committed(1);
        List<String> charged = new ArrayList<>();
        for (RowType<?> type : feature.tables()) {
            wallet.at(1)
                    .tables()
                    .sample(
                            type,
                            (row, bytes) -> feature.holder(state, row)
                                    .or(() -> Holder.of(Tenants.of(row)))
                                    .filter(Holder.of(0)::equals)
                                    .ifPresent(holder -> charged.add(type.name())));
        }

        assertTrue(
                charged.containsAll(List.of(
                        "accounts",
                        "account-details",
                        "account-names",
                        "holds",
                        "branches",
                        "stripes",
                        "open-transfers",
                        "open-groups")),
                charged::toString);
    }

    private static Map<String, Object> leg(String to) {
        return Map.of("from_account", in(1), "to_account", to, "amount", "0.10", "currency", "USD");
    }

    /** Compares the largest growth among the commands of a request that memory can refuse. */
    private void grows(Growth expected, Runnable request) {
        List<Growth> found = new ArrayList<>();
        List.of(wallet.at(1), wallet.at(2))
                .forEach(run -> run.rules = command -> {
                    if (!command.isFreeing()) {
                        found.add(command.growth(run.decided()));
                    }
                    return command;
                });
        request.run();
        wallet.carryAll();
        assertEquals(Optional.of(expected), found.stream().max(Growth::compareTo));
    }
}
