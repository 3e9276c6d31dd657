package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Finding;
import io.windlass.server.chaos.Finding.Kind;
import io.windlass.server.chaos.Order;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records every answer that clients got. Thread-safe.
 *
 * <p>Positions make it cheap to check real-time order: a request that is sent after any client saw
 * a position must get a later position.
 */
final class History {
    private static final int FINDINGS_MAX = 100;

    private final List<Told> answers = new ArrayList<>();
    private final List<Look> looks = new ArrayList<>();
    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final Map<Integer, Long> newest = new HashMap<>();
    private final Map<Integer, Integer> inquiries = new TreeMap<>();

    /** The newest position of a partition in any answer. */
    synchronized long newest(int partition) {
        return newest.getOrDefault(partition, Positions.of(partition, 0));
    }

    /**
     * Records the first answer to an order.
     *
     * @param before what {@link #newest} was before the order was first sent
     */
    synchronized void take(Told told, long before) {
        if (told.position() <= before) {
            String what = "was sent after " + before + " was told, and is at " + told.position();
            find(Kind.WRONG, told.order().id(), what);
        }
        answers.add(told);
        newest.merge(Positions.partition(told.position()), told.position(), Math::max);
    }

    /**
     * Records a balance.
     *
     * @param wanted the minimum position that the read had to reflect
     */
    synchronized void take(Look look, long wanted) {
        if (look.position() < wanted) {
            String what = "was shown as of " + look.position() + ", which is older than " + wanted;
            find(Kind.WRONG, look.account(), what);
        }
        looks.add(look);
    }

    /** Records a fault; only the first one for each subject is kept. */
    synchronized void find(Kind kind, String subject, String what) {
        if (findings.size() < FINDINGS_MAX) {
            findings.putIfAbsent(kind + " " + subject, new Finding(kind, subject, what));
        }
    }

    synchronized List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    /** All answers by position. */
    synchronized List<Told> answers() {
        return answers.stream().sorted(Comparator.comparingLong(Told::position)).toList();
    }

    /** All balances by position. */
    synchronized List<Look> looks() {
        return looks.stream().sorted(Comparator.comparingLong(Look::position)).toList();
    }

    /** Records an unexpected answer as a fault. */
    void odd(Order order, String answer) {
        find(Kind.WRONG, order.id(), "was answered " + answer);
    }

    /** Records the status that a node has answered for an acknowledged transfer. It may refuse, but not deny. */
    synchronized void inquired(Order order, URI node, int status) {
        inquiries.merge(status, 1, Integer::sum);
        if (status >= 400 && status <= 500 && status != 429) {
            find(Kind.WRONG, order.id(), "was acknowledged, and then " + node + " answered " + status);
        }
    }

    /** The number of those answers by status. */
    synchronized Map<Integer, Integer> inquiries() {
        return new TreeMap<>(inquiries);
    }
}
