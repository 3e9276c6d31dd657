package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ids.GuardedBatch;
import io.windlass.features.wallet.ids.IdUse;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;

/**
 * The packed transfers of a frame whose payers are striped. Their ids count for names, so the
 * handles are resolved before the ids are claimed. An item that its partition will call malformed
 * claims nothing.
 */
final class StripedItems {
    private final int tenant;
    private final List<Item> items = new ArrayList<>();

    /**
     * A transfer.
     *
     * @param index its place in the frame
     * @param home the index of the partition of the payer's name
     * @param partition the index of the partition that decides it
     */
    record Item(int index, CommandId id, long debit, long credit, int currency, int home, int partition) {}

    StripedItems(int tenant) {
        this.tenant = tenant;
    }

    void add(Item item) {
        items.add(item);
    }

    /** The steps before the frame is routed; empty if there is no item. */
    Optional<Plan<Wallets>> plan(int first, ObjIntConsumer<Answer> onRefused) {
        return items.isEmpty() ? Optional.empty() : Optional.of(partitions -> resolve(partitions, first, onRefused));
    }

    private Step<Wallets, Answer> resolve(int partitions, int first, ObjIntConsumer<Answer> onRefused) {
        Map<Integer, FindPayers> lookups = new TreeMap<>();
        for (Item item : items) {
            lookups.computeIfAbsent(item.partition, none -> new FindPayers(tenant, new ArrayList<>()))
                    .items
                    .add(item);
        }
        return Plan.readEach(lookups).then(payers -> batch(payers).claim(partitions, first, onRefused), refusal -> {
            items.forEach(item -> onRefused.accept(refusal, item.index));
            return Plan.done(Plan.OK);
        });
    }

    private GuardedBatch batch(Map<Integer, List<Optional<Id128>>> payers) {
        Map<Integer, Iterator<Optional<Id128>>> rest = new TreeMap<>();
        payers.forEach((partition, found) -> rest.put(partition, found.iterator()));
        GuardedBatch batch = new GuardedBatch();
        for (Item item : items) {
            Optional<Id128> payer = rest.get(item.partition).next();
            if (payer.isPresent()) {
                batch.add(
                        item.index,
                        new IdUse(
                                item.id,
                                item.partition,
                                List.of(new IdUse.Payer(payer.get(), item.home, true)),
                                Optional.empty()));
            }
        }
        return batch;
    }

    private record FindPayers(int tenant, List<Item> items) implements RowLookup<Wallets, List<Optional<Id128>>> {
        @Override
        public List<Optional<Id128>> read(Wallets state, Moment now) {
            return items.stream().map(item -> payer(item, state)).toList();
        }

        private Optional<Id128> payer(Item item, Wallets state) {
            return item.debit != item.credit
                            && state.hasCurrency(item.currency)
                            && isOwn(state, item.credit, state.credited())
                            && isOwn(state, item.debit, state.debited())
                    ? Optional.of(state.debited().name())
                    : Optional.empty();
        }

        private boolean isOwn(Wallets state, long handle, AccountView view) {
            return state.view(state.stripes().local(handle), view) && view.tenant() == tenant;
        }
    }
}
