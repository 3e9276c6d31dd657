package io.windlass.perf.bench.load;

import io.windlass.edge.client.Account;
import io.windlass.kernel.endpoint.Slots;
import java.nio.ByteBuffer;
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

    /** The customers' names in a row, all of one length. */
    private final byte[] names;

    /** The customers on the binary port, once a load has asked for them. */
    List<Account> resolved = List.of();

    BenchAccounts(String run, int count, int partitions, int tenant) {
        this.tenant = tenant;
        this.partitions = partitions;
        String form = "bench-%s-%0" + Math.max(7, Integer.toString(count).length()) + "d";
        for (int i = 0; i < count; i++) {
            customers.add(String.format(Locale.ROOT, form, run, i));
        }
        this.names = Http.ascii(String.join("", customers));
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

    void write(ByteBuffer out, int customer) {
        int length = names.length / count();
        out.put(names, customer * length, length);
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
        return partitions == 1 || places[one] == places[other];
    }

    private int partition(String id) {
        return Slots.partitionIndex(Slots.of(tenant, id), partitions);
    }

    /** Names of the usual length for a benchmark without a node. */
    public static BenchAccounts unopened(int count) {
        return new BenchAccounts("00000000", count, 1, 0);
    }
}
