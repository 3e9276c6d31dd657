package io.windlass.edge.client;

import io.vertx.core.net.SocketAddress;
import io.windlass.edge.binary.Moved;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The nodes that a client knows. Any of them can serve it, but the node that leads the most slots
 * forwards the fewest transfers.
 */
final class Nodes {
    private final List<SocketAddress> given;
    private final Map<SocketAddress, Integer> slotsLed = new HashMap<>();
    private final NavigableMap<Integer, Run> runs = new TreeMap<>();
    private long epoch;
    private int turn;

    /** The slots of a partition, from its key in {@link #runs} on. */
    private record Run(int lastSlot, SocketAddress leader) {}

    /** Starts with the addresses from the client's options. */
    Nodes(List<SocketAddress> given) {
        this.given = given;
    }

    /** Records the partition leaders, unless a newer epoch is known. */
    void moved(Moved leaders) {
        if (leaders.epoch() < epoch) {
            return;
        }
        epoch = leaders.epoch();
        slotsLed.clear();
        runs.clear();
        for (Moved.Place place : leaders.places()) {
            SocketAddress node = SocketAddress.inetSocketAddress(place.port(), place.host());
            slotsLed.merge(node, place.lastSlot() - place.firstSlot() + 1, Integer::sum);
            runs.put(place.firstSlot(), new Run(place.lastSlot(), node));
        }
    }

    /** The leader of a slot, unless it is {@code own} or leads all slots. */
    Optional<SocketAddress> leader(int slot, SocketAddress own) {
        if (slotsLed.size() < 2) {
            return Optional.empty();
        }
        return Optional.ofNullable(runs.floorEntry(slot))
                .map(Map.Entry::getValue)
                .filter(run -> slot <= run.lastSlot && !run.leader.equals(own))
                .map(Run::leader);
    }

    /** The node that leads the most slots, if it leads more than {@code than}. */
    Optional<SocketAddress> better(SocketAddress than) {
        return slotsLed.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(most -> most.getValue() > slotsLed.getOrDefault(than, 0))
                .map(Map.Entry::getKey);
    }

    /** Makes {@code node} the last to be tried again. */
    void failed(SocketAddress node) {
        turn = all().indexOf(node) + 1;
    }

    /** The next node to try, in round-robin order. */
    SocketAddress next() {
        List<SocketAddress> all = all();
        SocketAddress next = all.get(turn % all.size());
        turn = (turn + 1) % all.size();
        return next;
    }

    private List<SocketAddress> all() {
        List<SocketAddress> all = new ArrayList<>(given);
        slotsLed.keySet().stream().filter(node -> !given.contains(node)).forEach(all::add);
        return all;
    }
}
