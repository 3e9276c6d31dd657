package io.windlass.perf.bench.load;

import io.windlass.kernel.endpoint.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The accounts of one run: customers, and one house account per partition that funds them. Each run
 * uses new names, so it can target a node that has data from earlier runs.
 */
public final class BenchAccounts {
    private final int partitions;
    private final int tenant;
    private final List<String> customers = new ArrayList<>();
    private final List<String> houses = new ArrayList<>();
    private final int[] places;

    BenchAccounts(String run, int count, int partitions, int tenant) {
        this.tenant = tenant;
        this.partitions = partitions;
        for (int i = 0; i < count; i++) {
            customers.add(String.format(Locale.ROOT, "bench-%s-%07d", run, i));
        }
        this.places = customers.stream().mapToInt(this::partition).toArray();
        for (int i = 0; houses.size() < partitions; i++) {
            String house = "bench-" + run + "-house-" + i;
            if (partition(house) == houses.size()) {
                houses.add(house);
            }
        }
    }

    int count() {
        return customers.size();
    }

    /** All customers' names. */
    public List<String> customers() {
        return List.copyOf(customers);
    }

    public String customer(int index) {
        return customers.get(index);
    }

    /** The house accounts, one per partition. */
    List<String> houses() {
        return houses;
    }

    /** The house account in the customer's partition. */
    String houseOf(int customer) {
        return houses.get(places[customer]);
    }

    /** Whether a transfer between two customers stays in one partition. */
    boolean areTogether(int one, int other) {
        return places[one] == places[other];
    }

    private int partition(String id) {
        return Slots.partitionIndex(Slots.of(tenant, id), partitions);
    }

    /** Names of the usual length for a benchmark without a node. */
    public static BenchAccounts unopened(int count) {
        return new BenchAccounts("00000000", count, 1, 0);
    }
}
