package io.windlass.server.simulation.wallet;

import io.windlass.kernel.endpoint.Slots;
import io.windlass.server.simulation.harness.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The account ids of one run. Ids that begin with {@code j} hold yen, all others dollars. A bank is
 * an external account; a ghost is never opened.
 */
public final class Names {
    private static final List<String> KINDS = List.of("u-bank", "j-bank", "u-ghost", "j-ghost");

    /** The striped accounts, in dollars. Banks stay in one partition, as before an upgrade. */
    public static final List<String> STRIPED = List.of("u-striped-bank", "u-striped-fees", "u-striped-till");

    private final int partitions;
    private final Map<String, List<String>> ids = new HashMap<>();
    private boolean declinesStripes;

    /** Creates ids for the given numbers of partitions and of accounts for each currency. */
    public Names(int partitions, int accounts) {
        this.partitions = partitions;
        for (int index = 0; index < partitions; index++) {
            for (String kind : KINDS) {
                ids.put(kind + index, search(kind, index, 1));
            }
            ids.put("u" + index, search("u-", index, accounts));
            ids.put("j" + index, search("j-", index, accounts));
        }
    }

    /** Keeps the banks in one partition when a lone one splits. */
    public Names forSplits() {
        declinesStripes = partitions == 1;
        return this;
    }

    boolean declinesStripes() {
        return declinesStripes;
    }

    int partitions() {
        return partitions;
    }

    /** The striped accounts: none in a group that begins with one partition. */
    List<String> striped() {
        return partitions == 1 ? List.of() : STRIPED;
    }

    /** The bank of a currency in a partition, counted from 0. */
    String bank(String currency, int index) {
        return ids.get(currency + "-bank" + index).get(0);
    }

    String ghost(String currency, int index) {
        return ids.get(currency + "-ghost" + index).get(0);
    }

    List<String> customers(String currency, int index) {
        return ids.get(currency + index);
    }

    /** The partition of an id, counted from 0. */
    static int home(String id, int partitions) {
        return Slots.partitionIndex(Slots.of(0, id), partitions);
    }

    /** The partition that serves a call, counted from 0. */
    public static int home(Call call, int partitions) {
        return call.anchor().map(id -> home(id, partitions)).orElse(0);
    }

    private List<String> search(String start, int index, int count) {
        List<String> found = new ArrayList<>();
        for (int number = 0; found.size() < count; number++) {
            if (home(start + number, partitions) == index) {
                found.add(start + number);
            }
        }
        return found;
    }
}
