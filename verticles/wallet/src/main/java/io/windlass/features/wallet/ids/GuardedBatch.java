package io.windlass.features.wallet.ids;

import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** The items of a batch whose payers are striped, with an {@link IdGuard} before them. */
public final class GuardedBatch {
    private final List<Integer> items = new ArrayList<>();
    private final List<IdUse> uses = new ArrayList<>();

    public void add(int item, IdUse use) {
        items.add(item);
        uses.add(use);
    }

    /** Adds an item whose command is a transfer from a striped account, and has this route. */
    public void add(int item, Command<Wallets> command, Route route, int partitions) {
        Transfer transfer = command instanceof NotedTransfer noted ? noted.transfer() : (Transfer) command;
        int home = Route.of(transfer.tenant(), transfer.from().text())
                .partition(partitions)
                .orElseThrow();
        add(
                item,
                new IdUse(
                        transfer.id(),
                        route.partition(partitions).orElseThrow(),
                        List.of(new IdUse.Payer(transfer.from().name(), home, true)),
                        Optional.of(transfer)));
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }

    /**
     * Claims the ids. The last step always succeeds.
     *
     * @param first the number of the group's lowest partition
     * @param onRefused gets the answer of each item that must not be submitted
     */
    public Step<Wallets, Answer> claim(int partitions, int first, ObjIntConsumer<Answer> onRefused) {
        IdGuard guard = new IdGuard(uses, partitions, first);
        return guard.begin().transform(answer -> {
            for (int i = 0; i < items.size(); i++) {
                if (!(answer instanceof Answer.Accepted)) {
                    onRefused.accept(answer, items.get(i));
                } else if (guard.rival(i).isPresent()) {
                    onRefused.accept(Answer.rejected(WalletRejection.IDEMPOTENCY_MISMATCH), items.get(i));
                }
            }
            return Plan.done(Answer.done());
        });
    }
}
