package io.windlass.features.wallet.packed;

import io.windlass.base.layout.TransferLayout;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.OwnedAccounts;
import io.windlass.features.wallet.orders.OwnerCheck;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Runs the guards of the items of a batch in their order, and answers the items that they refuse. */
final class ItemGuards {
    private ItemGuards() {}

    /** Reads a word of a command. */
    interface Words {
        long at(int index, int offset);
    }

    /** Empty if no item has a guard. */
    static Optional<Plan<Wallets>> of(SortedMap<Integer, Plan<Wallets>> guards, Chains.Batch batch) {
        return guards.isEmpty()
                ? Optional.empty()
                : Optional.of(partitions -> Plan.each(
                                guards.entrySet(),
                                item -> item.getValue().begin(partitions).recover(why -> {
                                    if (why instanceof Unavailable) {
                                        return Plan.refuse(why);
                                    }
                                    batch.refuse(why, item.getKey());
                                    return Plan.done(Plan.OK);
                                }))
                        .map(all -> Plan.OK));
    }

    /** The guards of the transfers that name a handle of an owned account. */
    static Optional<Plan<Wallets>> ofHandles(
            Principal caller, Chains.Batch batch, Words words, IntFunction<CommandId> ids) {
        SortedMap<Integer, Plan<Wallets>> guards = new TreeMap<>();
        for (int index = 0; index < batch.count(); index++) {
            long debit = words.at(index, TransferLayout.DEBIT_AT);
            long credit = words.at(index, TransferLayout.CREDIT_AT);
            if (((debit | credit) & OwnedAccounts.HANDLE_BIT) != 0) {
                guards.put(index, ofHandles(caller, debit, credit, ids.apply(index)));
            }
        }
        return of(guards, batch);
    }

    /** The guard of a transfer between two handles. An unknown handle passes, and the partition refuses it. */
    private static Plan<Wallets> ofHandles(Principal caller, long debit, long credit, CommandId id) {
        return partitions -> idOf(caller, debit, partitions)
                .then(from -> idOf(caller, credit, partitions)
                        .then(to -> OwnerCheck.of(caller, from, to, id).begin(partitions)));
    }

    private static Plan.Step<Wallets, String> idOf(Principal caller, long handle, int partitions) {
        return Plan.read(
                Route.at(PackedTransfers.partitionOf(handle, partitions)), new FindAccountId(caller.tenant(), handle));
    }

    private record FindAccountId(int tenant, long handle) implements RowLookup<Wallets, String> {
        @Override
        public String read(Wallets state, Moment now) {
            long local = state.stripes().local(handle & ~OwnedAccounts.HANDLE_BIT);
            return state.view(local, state.debited()) && state.debited().tenant() == tenant ? state.idOf(local) : "";
        }
    }
}
