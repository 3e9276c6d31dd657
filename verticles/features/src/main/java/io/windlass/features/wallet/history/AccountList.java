package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists accounts in the order in which they were opened, one partition after the other. That order
 * never changes, so neither does the meaning of a cursor.
 */
public final class AccountList implements Verb.Gathering<Wallets> {
    /** The maximum number of accounts scanned per step, to avoid stalling the partition. */
    private static final int LOOKED_AT = 5_000;

    private static final int NUMBER_BITS = 40;

    private final int tenant;
    private final String prefix;
    private final int limit;
    private final List<Document> found = new ArrayList<>();

    /** The striped accounts of the page by their index; a last round reads their stripes. */
    private final Map<Integer, StripedAccount> striped = new HashMap<>();

    private boolean readsStripes;
    private int partitions;
    private int partition;
    private long number;
    private boolean isFull;

    /** The list that a request asks for. */
    public AccountList(Request request) {
        long cursor = request.find(HistoryFields.ACCOUNTS_CURSOR).orElse(1L);
        this.tenant = request.tenant();
        this.prefix = request.find(HistoryFields.PREFIX).orElse("");
        this.limit = HistoryFields.limit(request);
        this.partition = (int) (cursor >>> NUMBER_BITS);
        this.number = Math.max(1, cursor & (1L << NUMBER_BITS) - 1);
    }

    @Override
    public Question<Wallets> question(int index) {
        partitions = Math.max(partitions, index + 1);
        return (state, now) -> {
            if (readsStripes) {
                striped.values().forEach(account -> account.read(state, now));
            } else if (index == partition && !isFull) {
                look(state, now);
            }
            return new Finding.Found<>(Answer.done(out -> {}));
        };
    }

    private void look(Wallets state, Moment now) {
        long end = number + LOOKED_AT;
        while (number < end && number <= state.accountCount()) {
            WalletAccount account = state.numbered(number);
            Id128 name = account.profile().name();
            if (isWanted(account, state) && !state.stripes().isAway(name, now)) {
                if (found.size() == limit) {
                    isFull = true;
                    return;
                }
                if (state.stripes().has(name)) {
                    striped.put(found.size(), new StripedAccount(name, any -> PartitionParts.KEPT));
                }
                found.add(WalletDocuments.account(state, account, now));
            }
            number++;
        }
        if (number > state.accountCount()) {
            partition++;
            number = 1;
        }
    }

    private boolean isWanted(WalletAccount account, Wallets state) {
        return account.profile().tenant() == tenant
                && state.idOf(account.profile()).startsWith(prefix);
    }

    @Override
    public Optional<Answer> answer() {
        if (!isFull && partition < partitions) {
            return Optional.empty();
        }
        if (!striped.isEmpty() && !readsStripes) {
            readsStripes = true;
            return Optional.empty();
        }
        striped.forEach((index, account) -> found.set(index, account.document()));
        List<Document> accounts = List.copyOf(found);
        Optional<String> next =
                isFull
                        ? Optional.of(Long.toString((long) partition << NUMBER_BITS | number))
                        : Optional.empty();
        return Optional.of(
                Answer.done(
                        out -> {
                            out.list("accounts", accounts);
                            WalletDocuments.textOrNull(out, "next_cursor", next);
                        }));
    }
}
