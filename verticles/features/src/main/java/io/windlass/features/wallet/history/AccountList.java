package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
    private boolean isFirstRound = true;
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
    public boolean asks(int index, int count) {
        return isFirstRound || readsStripes || (index == partition && !isFull);
    }

    @Override
    public BoundLookup<Wallets> question(int index) {
        partitions = Math.max(partitions, index + 1);
        if (readsStripes) {
            return StripedAccount.readAll(List.copyOf(striped.values()));
        }
        return index == partition && !isFull
                ? new Look(tenant, prefix, number, limit - found.size()).into(this::keep)
                : new Lookup.NoRows<Wallets>().asQuestion();
    }

    /**
     * The accounts of one step.
     *
     * @param striped the names of the striped ones by their index
     * @param next the number of the next account; 0 at the end of the partition
     * @param isFull whether that account is wanted, and has no room on the page
     */
    private record Part(List<Document> accounts, Map<Integer, Id128> striped, long next, boolean isFull) {}

    private record Look(int tenant, String prefix, long first, int room) implements RowLookup<Wallets, Part> {
        @Override
        public Part read(Wallets state, Moment now) {
            List<Document> accounts = new ArrayList<>();
            Map<Integer, Id128> striped = new TreeMap<>();
            long number = first;
            for (; number < first + LOOKED_AT && number <= state.accountCount(); number++) {
                WalletAccount account = state.numbered(number);
                Id128 name = account.profile().name();
                if (isWanted(account, state) && !state.stripes().isAway(name, now)) {
                    if (accounts.size() == room) {
                        return new Part(accounts, striped, number, true);
                    }
                    if (state.stripes().has(name)) {
                        striped.put(accounts.size(), name);
                    }
                    accounts.add(WalletDocuments.account(state, account, now));
                }
            }
            return new Part(accounts, striped, number > state.accountCount() ? 0 : number, false);
        }

        private boolean isWanted(WalletAccount account, Wallets state) {
            return account.profile().tenant() == tenant
                    && state.idOf(account.profile()).startsWith(prefix);
        }
    }

    private void keep(Part part) {
        part.striped.forEach((index, name) ->
                striped.put(found.size() + index, new StripedAccount(name, any -> PartitionParts.KEPT)));
        found.addAll(part.accounts);
        isFull = part.isFull;
        partition += part.next == 0 ? 1 : 0;
        number = Math.max(1, part.next);
    }

    @Override
    public Optional<Answer> answer() {
        isFirstRound = false;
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
                isFull ? Optional.of(Long.toString((long) partition << NUMBER_BITS | number)) : Optional.empty();
        return Optional.of(Answer.done(out -> {
            out.list("accounts", accounts);
            WalletDocuments.textOrNull(out, "next_cursor", next);
        }));
    }
}
