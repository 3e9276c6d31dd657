package io.windlass.features.wallet.index;

import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The committed accounts in the order of tenant and id. Readers extend it on demand, so that neither a start nor a new
 * account pays for it. A {@code NameIndex} would take over a hundred bytes for each account, and this takes four.
 */
public final class SortedAccounts {
    /** The accounts that are sorted in before other work gets its turn. */
    private static final int STEP = 2_048;

    private static final Comparator<Entry> ORDER =
            Comparator.comparingInt(Entry::tenant).thenComparing(Entry::id);

    private final Wallets state;
    private int[] numbers = {};
    private int count;

    /** The highest number that was looked at, and the generation of its partition. */
    private int seen;

    private int generation;

    private record Entry(int tenant, String id, int number) {}

    public SortedAccounts(Wallets state) {
        this.state = state;
    }

    /** Takes a step towards having all accounts; returns whether it has them. */
    public boolean extend() {
        int wanted = (int) state.accountCount();
        // Rows that are loaded again may be those of an earlier moment.
        if (seen > wanted || generation != state.heritage().forks().generation()) {
            generation = state.heritage().forks().generation();
            seen = 0;
            count = 0;
        }
        int first = seen + 1;
        seen = Math.min(wanted, seen + STEP);
        List<Entry> added = IntStream.rangeClosed(first, seen)
                .filter(number -> state.handleAt(number) != Wallets.NOBODY)
                .mapToObj(this::entry)
                .sorted(ORDER)
                .toList();
        if (numbers.length < count + added.size()) {
            numbers = Arrays.copyOf(numbers, count + count / 8 + STEP);
        }
        int end = count;
        for (int i = added.size() - 1; i >= 0; i--) {
            int place = search(added.get(i), end);
            System.arraycopy(numbers, place, numbers, place + i + 1, end - place);
            numbers[place + i] = added.get(i).number;
            end = place;
        }
        count += added.size();
        return seen == wanted;
    }

    /** Returns up to {@code limit} accounts with a prefix, beginning at the id {@code first}. */
    public List<WalletAccount> from(int tenant, String prefix, String first, int limit) {
        return Arrays.stream(numbers, search(new Entry(tenant, first, 0), count), count)
                .mapToObj(this::entry)
                .takeWhile(entry -> entry.tenant == tenant && entry.id.startsWith(prefix))
                .flatMap(entry -> state.numbered(entry.number).stream())
                .limit(limit)
                .toList();
    }

    /** The numbers of the accounts with a prefix, in no order; empty if they are more than {@code limit}. */
    public Optional<IntStream> numbers(int tenant, String prefix, int limit) {
        int first = search(new Entry(tenant, prefix, 0), count);
        int end = search(
                entry -> entry.tenant < tenant
                        || (entry.tenant == tenant && (entry.id.startsWith(prefix) || entry.id.compareTo(prefix) < 0)),
                count);
        return end - first > limit ? Optional.empty() : Optional.of(Arrays.stream(numbers, first, end));
    }

    /** The number of entries before {@code end} that precede {@code sought}. */
    private int search(Entry sought, int end) {
        return search(entry -> ORDER.compare(entry, sought) < 0, end);
    }

    private int search(Predicate<Entry> precedes, int end) {
        int low = 0;
        int high = end;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (precedes.test(entry(numbers[middle]))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Entry entry(int number) {
        long handle = state.handleAt(number);
        return new Entry(state.tenantOf(handle), state.idOf(handle), number);
    }
}
