package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Tmpfs;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Tracer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The faults that can be injected into a cluster on this machine, and those that cannot. */
final class Accidents {
    private final Map<String, Accident> known = new LinkedHashMap<>();
    private final Map<String, String> impossible = new LinkedHashMap<>();
    private final List<String> deck = new ArrayList<>();

    /**
     * Collects the faults that this machine allows.
     *
     * @param disk the file system of one node, if it can be filled up
     * @param mebibytes the size of that file system
     */
    Accidents(Cluster cluster, Relay relay, Path scratch, Optional<Tmpfs> disk, int mebibytes)
            throws InterruptedException {
        known.put("kill-leader", new Kill(cluster, Victims.LEADER));
        known.put("kill-follower", new Kill(cluster, Victims.FOLLOWER));
        known.put("kill-two", new Kill(cluster, Victims.TWO));
        known.put("rolling-restart", new RollingRestart(cluster));
        known.put("pause-leader", new Pause(cluster, Victims.LEADER));
        known.put("pause-follower", new Pause(cluster, Victims.FOLLOWER));
        for (Cut.Extent extent : Cut.Extent.values()) {
            String name = "cut-" + extent.name().toLowerCase(Locale.ROOT).replace('_', '-');
            known.put(name, new Cut(cluster, relay, extent));
        }
        known.put("delay", new Slowness(cluster, relay, Slowness.Cause.DELAY));
        known.put("narrow", new Slowness(cluster, relay, Slowness.Cause.NARROW));
        known.put("damaged-disk", new DamagedDisk(cluster));
        known.put("stale-disk", new StaleDisk(cluster, scratch));
        if (Firewall.isAllowed()) {
            known.put("firewall", new Firewall(cluster, relay));
        } else {
            impossible.put("firewall", "iptables is missing or not allowed");
        }
        disk.ifPresentOrElse(
                full -> known.put("full-disk", new FullDisk(cluster, full, mebibytes)),
                () -> impossible.put("full-disk", "a tmpfs may not be mounted"));
        if (Tracer.isAllowed(scratch)) {
            known.put("sync-error", new Syncs(cluster, scratch, Syncs.Trouble.FAIL, Victims.LEADER));
            known.put("slow-sync", new Syncs(cluster, scratch, Syncs.Trouble.SLOW, Victims.LEADER));
            known.put("hung-leader", new Syncs(cluster, scratch, Syncs.Trouble.HANG, Victims.LEADER));
            known.put("hung-follower", new Syncs(cluster, scratch, Syncs.Trouble.HANG, Victims.FOLLOWER));
        } else {
            List.of("sync-error", "slow-sync", "hung-leader", "hung-follower")
                    .forEach(name -> impossible.put(name, "strace is missing or not allowed"));
        }
        impossible.put("packet-reorder", "netem is not in the kernel, and a relay sees no packets");
    }

    /**
     * Draws the name of the next fault; every fault occurs once before any repeats.
     *
     * @param kinds the pattern that the name must match
     */
    String draw(Random random, String kinds) {
        if (deck.isEmpty()) {
            known.keySet().stream().filter(name -> name.matches(kinds)).forEach(deck::add);
            Collections.shuffle(deck, random);
        }
        return deck.remove(deck.size() - 1);
    }

    Accident named(String name) {
        return known.get(name);
    }

    /** The accidents that this machine does not allow, with the reason. */
    Map<String, String> impossible() {
        return impossible;
    }
}
