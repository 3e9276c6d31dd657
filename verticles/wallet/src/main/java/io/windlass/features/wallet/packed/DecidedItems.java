package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Finds the items of a batch whose ids have their outcomes. */
record DecidedItems(int tenant, List<ItemId> items) implements RowLookup<Wallets, List<Integer>> {
    /** The payer is named as in {@link Chains.Batch}. */
    record ItemId(int index, Id128 payer, Id128 id) {}

    /** Reads their indexes; none if a read fails. */
    static Step<Wallets, BitSet> find(Chains.Batch batch, int tenant, int partitions) {
        Map<Integer, DecidedItems> lookups = new TreeMap<>();
        for (int i = 0; i < batch.count(); i++) {
            int partition = batch.partition(i, partitions);
            if (partition != PackedCommands.NOBODY) {
                int decider = partition == PackedCommands.SEVERAL ? batch.home(i, partitions) : partition;
                lookups.computeIfAbsent(decider, any -> new DecidedItems(tenant, new ArrayList<>()))
                        .items
                        .add(new ItemId(i, batch.payer(i), batch.transactionId(i)));
            }
        }
        return Plan.readEach(lookups)
                .map(found -> {
                    BitSet decided = new BitSet();
                    found.values().forEach(indexes -> indexes.forEach(decided::set));
                    return decided;
                })
                .recover(why -> Plan.done(new BitSet()));
    }

    @Override
    public List<Integer> read(Wallets state, Moment now) {
        List<Boolean> decided = RowNotFetchedException.readEach(items, item -> isDecided(item, state));
        return IntStream.range(0, items.size())
                .filter(decided::get)
                .mapToObj(i -> items.get(i).index)
                .toList();
    }

    private boolean isDecided(ItemId item, Wallets state) {
        Id128 name = item.payer;
        if (name.high() == 0) {
            AccountView view = state.debited();
            if (!state.view(state.stripes().local(name.low()), view) || view.tenant() != tenant) {
                return false;
            }
            name = view.name();
        }
        return state.lookUp(name, item.id) != 0 && state.begun(name, item.id) == 0;
    }
}
