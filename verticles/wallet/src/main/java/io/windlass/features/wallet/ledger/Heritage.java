package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.NamedRow;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The inheritance of a partition. An account goes to the child of its slot, and a stripe away from home to the
 * heir. The other child counts the account among its {@link DepartedAccounts}, and begins a stripe anew.
 * Both keep all ids, so each knows the first answer to a request that is routed to it now.
 */
public final class Heritage {
    private final Forks forks;
    private final DepartedAccounts departed;
    private final Rows<AccountRow> accounts;
    private final Rows<AccountDetail> details;
    private final Rows<NamedRow> names;

    Heritage(TableSource source, DepartedAccounts departed) {
        this.departed = departed;
        this.forks = new Forks(source);
        this.accounts = source.rows(AccountRow.ROWS);
        this.details = source.rows(AccountDetail.ROWS);
        this.names = source.rows(Wallets.NAMES);
    }

    public Forks forks() {
        return forks;
    }

    DepartedAccounts departed() {
        return departed;
    }

    /** The handle of an account that a logged event names, even if it has left; 0 for none. It may need a file. */
    public long handleOf(Id128 name) {
        return departed.handle(name);
    }

    /** The number of names in memory: those of present accounts, and of departed ones that are not archived. */
    public int nameCount() {
        return (int) names.count();
    }

    /** The handle of a committed name, from 0. A name only ever moves to a lower place. */
    public long handleOfName(int place) {
        return names.wordAt(place, NamedRow.HANDLE);
    }

    public Ancestry ancestry(Moment now) {
        return forks.ancestry(now.partition());
    }

    /** The number that the partition has now, given an event of its log. */
    public int partition(Moment logged) {
        return forks.newest().map(Fork::partition).orElse(logged.partition());
    }

    /** Whether an ancestor has logged the event at {@code sequence}. */
    public boolean isInherited(long sequence) {
        return forks.newest().filter(fork -> sequence <= fork.sequence()).isPresent();
    }

    /** The partition that has an account or a stripe of the partition {@code before}, after {@code fork}. */
    public static int keeper(Fork fork, int before, int slot) {
        int home = fork.partitionOf(slot);
        return Lineage.descends(home, before) ? home : Lineage.in(fork.generation(), before);
    }

    /** The generation in which a stripe has last begun anew; 0 for every other account. */
    int beginning(long handle) {
        int generation = forks.generation();
        if (generation > 0) {
            Fork fork = forks.newest().orElseThrow();
            while (generation > 0
                    && Lineage.descends(
                            keeper(fork, Lineage.in(generation - 1, fork.partition()), slot(handle)),
                            Lineage.in(generation, fork.partition()))) {
                generation--;
            }
        }
        return generation;
    }

    /**
     * Whether this is the one partition that shows and reverses a payment of its log. That is the descendant with the
     * first of these ids, or else the heir.
     */
    public boolean answersFor(Moment logged, int tenant, String... ids) {
        return forks.newest()
                .map(fork -> fork.partition()
                        == Stream.of(ids)
                                .map(id -> fork.partitionOf(tenant, id))
                                .filter(partition -> Lineage.descends(partition, logged.partition()))
                                .findFirst()
                                .orElse(Lineage.in(fork.generation(), logged.partition())))
                .orElse(true);
    }

    /** Gives up the accounts of the sibling. The clearing account with the sibling takes their balances. */
    public void divide(Wallets state, Fork fork) {
        int parent = Lineage.parent(fork.partition());
        int sibling = fork.partition() + (fork.isHeir() ? 1 : -1);
        AccountView account = AccountView.unset();
        BitSet leaving = new BitSet();
        IntStream.range(0, Slots.COUNT)
                .filter(slot -> keeper(fork, parent, slot) == sibling)
                .forEach(leaving::set);
        state.crossings().checksums().divide(parent, fork.partition());
        departed.reserve();
        for (long number = 1; number <= state.accountCount(); number++) {
            long handle = state.handleAt(number);
            if (leaving.get(slot(handle)) && state.view(handle, account)) {
                state.crossings().handOver(sibling, account);
                if (state.stripes().has(account.name())) {
                    accounts.change(handle, AccountRow.emptying(fork.sequence() + 1));
                    details.change(handle, AccountDetail.linking(Skips.WORDS, 0));
                } else {
                    departed.add(account);
                }
            }
        }
        departed.dropRows();
        state.stripes().spread(fork.first(), fork.partitions());
    }

    /** Whether an event was logged in a group of one partition that has split since. */
    boolean isOfSoleAncestor(Moment logged) {
        return Lineage.generation(logged.partition()) == 0
                && forks.newest()
                        .filter(fork -> (fork.partitions() >> fork.generation()) == 1)
                        .isPresent();
    }

    /** The slot of an account's id. */
    public static int slot(long handle) {
        return (int) (handle >>> AccountProfile.SLOT_SHIFT);
    }

    /** Whether a stripe has begun anew since the group had so many partitions. */
    public boolean beganAfter(long handle, int partitions) {
        return forks.newest()
                .filter(fork -> fork.partitions() >> (fork.generation() - beginning(handle)) > partitions)
                .isPresent();
    }

    /** The last sequence before a stripe has begun anew; 0 for every other account. */
    public long emptiedAfter(long handle, Moment now) {
        int generation = beginning(handle);
        return generation == 0 ? 0 : ancestry(now).ends().get(generation - 1);
    }
}
