package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.index.SortedAccounts;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.ListSearch;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SearchText;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Lists accounts in the order in which they were opened, one partition after the other. Only a split changes that
 * order, so a cursor has the generation of its partitions.
 */
public final class AccountList implements Plan<Wallets> {
    /** The maximum number of accounts scanned per step, to avoid stalling the partition. */
    private static final int LOOKED_AT = 5_000;

    /** The same for a search, which also decodes their metadata. */
    private static final int SEARCHED = 1_000;

    /** The steps after which a page ends, full or not. The last step in a partition does not count. */
    private static final int STEPS_MAX = 20;

    /** A prefix with more accounts than these fills a page quickly without the index. */
    private static final int INDEXED_MAX = 1 << 16;

    private static final int NUMBER_BITS = 40;
    private static final int GENERATION_SHIFT = 50;
    private static final long PLACE = (1L << GENERATION_SHIFT) - 1;

    private final int tenant;
    private final String prefix;
    private final String search;
    private final int limit;
    private final long cursor;
    private final List<Document> found = new ArrayList<>();

    /** The striped accounts of the page by their index; a last round reads their stripes. */
    private final Map<Integer, Id128> striped = new TreeMap<>();

    private int steps;

    /** The request. */
    public record AccountsRequest(
            @Tenant int tenant,
            @Described.Prefix Optional<String> prefix,
            @Pages.Limit int limit,
            @Property(min = 1, example = "1") Optional<Long> cursor) {}

    /** {@code search} is the text of a {@link ListSearch}. */
    public AccountList(AccountsRequest request, String search) {
        this.search = search;
        this.cursor = request.cursor.orElse(1L);
        this.tenant = request.tenant;
        this.prefix = request.prefix.orElse("");
        this.limit = request.limit;
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return read((int) ((cursor & PLACE) >>> NUMBER_BITS), cursor & (1L << NUMBER_BITS) - 1, partitions)
                .then(next -> StripedAccount.readAll(List.copyOf(striped.values()), partitions)
                        .map(sums -> page(sums.iterator(), next)));
    }

    /** Fills the page; the result is the cursor of the next one. */
    private Step<Wallets, Optional<String>> read(int partition, long number, int partitions) {
        if (partition >= partitions) {
            return Plan.done(Optional.empty());
        }
        return Plan.read(
                        Route.at(partition),
                        new Look(tenant, prefix, Math.max(1, number), limit - found.size(), search))
                .then(part -> {
                    if (cursor != 1 && (cursor ^ part.next) >>> GENERATION_SHIFT != 0) {
                        return Plan.refuse(Pages.SPLIT_SINCE);
                    }
                    part.striped.forEach((index, name) -> striped.put(found.size() + index, name));
                    found.addAll(part.accounts);
                    if ((part.next & PLACE) == 0) {
                        return read(partition + 1, 1, partitions);
                    }
                    steps++;
                    return part.isFull || steps == STEPS_MAX
                            ? Plan.done(Optional.of(Long.toString((long) partition << NUMBER_BITS | part.next)))
                            : read(partition, part.next & PLACE, partitions);
                });
    }

    /**
     * The accounts of one step.
     *
     * @param striped the names of the striped ones by their index
     * @param next the generation, and the number of the next account, which is 0 at the end of the partition
     * @param isFull whether that account is wanted, and has no room on the page
     */
    private record Part(List<Document> accounts, Map<Integer, Id128> striped, long next, boolean isFull) {}

    private record Look(
            int tenant,
            String prefix,
            long first,
            int room,
            @Since(5) String search) implements RowLookup<Wallets, Part> {
        @Override
        public Part read(Wallets state, Moment now) {
            List<Document> accounts = new ArrayList<>();
            Map<Integer, Id128> striped = new TreeMap<>();
            long generation = (long) Lineage.generation(now.partition()) << GENERATION_SHIFT;
            SearchText text = new SearchText(search);
            int most = search.isEmpty() ? LOOKED_AT : SEARCHED;
            long[] numbers = candidates(state).limit(most + 1).toArray();
            for (int i = 0; i < Math.min(most, numbers.length); i++) {
                long number = numbers[i];
                Optional<WalletAccount> account = state.numbered(number)
                        .filter(one -> isWanted(one.profile(), state, now) && matches(one.profile(), text, state));
                if (account.isPresent()) {
                    if (accounts.size() == room) {
                        return new Part(accounts, striped, generation | number, true);
                    }
                    Id128 name = account.get().profile().name();
                    if (state.stripes().has(name)) {
                        striped.put(accounts.size(), name);
                    }
                    accounts.add(WalletDocuments.account(state, account.get(), now));
                }
            }
            return new Part(accounts, striped, generation | (numbers.length > most ? numbers[most] : 0), false);
        }

        /** The numbers from {@code first} on that may have the prefix, in their order. */
        private LongStream candidates(Wallets state) {
            SortedAccounts sorted = state.part(SortedAccounts.class);
            Optional<IntStream> indexed = !prefix.isEmpty() && sorted.extend()
                    ? sorted.numbers(tenant, prefix, INDEXED_MAX)
                    : Optional.empty();
            return indexed.map(numbers ->
                            numbers.filter(number -> number >= first).sorted().asLongStream())
                    .orElseGet(() -> LongStream.rangeClosed(first, state.accountCount()));
        }

        private static boolean matches(AccountProfile account, SearchText text, Wallets state) {
            return text.matches(state.idOf(account))
                    || state.metadataOf(account).texts().values().stream().anyMatch(text::matches);
        }

        private boolean isWanted(AccountProfile account, Wallets state, Moment now) {
            return account.tenant() == tenant
                    && state.idOf(account).startsWith(prefix)
                    && !state.stripes().isAway(account.name(), now);
        }
    }

    private Answer page(Iterator<StripedAccount> sums, Optional<String> next) {
        striped.keySet().forEach(index -> found.set(index, sums.next().document()));
        return Answer.done(out -> {
            out.list("accounts", found);
            Pages.write(out, next);
        });
    }
}
