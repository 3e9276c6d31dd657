package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.cluster.Relay.Pair;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Drops all packets from one node to another with a firewall rule. Unlike with {@link Cut}, TCP
 * itself sees the loss and retransmits with exponential backoff. Needs root.
 */
final class Firewall implements Accident {
    private final Cluster cluster;
    private final Relay relay;
    private final List<List<String>> rules = new ArrayList<>();

    Firewall(Cluster cluster, Relay relay) {
        this.cluster = cluster;
        this.relay = relay;
        Runtime.getRuntime().addShutdownHook(new Thread(this::open));
    }

    /** Whether this machine has a firewall that this process may change. */
    static boolean isAllowed() {
        return iptables("-L", List.of("INPUT", "-n"));
    }

    @Override
    public String begin(Random random) throws IOException {
        int leader = cluster.leader();
        int other = leader % cluster.nodes().size() + 1;
        Pair pair = random.nextBoolean() ? new Pair(leader, other) : new Pair(other, leader);
        // The sender has opened one of the two connections, and answers on the other one.
        drop("--dport", relay.port(pair));
        drop("--sport", relay.port(pair.back()));
        return pair.toString();
    }

    @Override
    public void end() {
        open();
    }

    private void open() {
        rules.forEach(rule -> iptables("-D", rule));
        rules.clear();
    }

    private void drop(String side, int port) throws IOException {
        List<String> rule = List.of("INPUT", "-i", "lo", "-p", "tcp", side, Integer.toString(port), "-j", "DROP");
        rules.add(rule);
        if (!iptables("-I", rule)) {
            throw new IOException("the firewall does not take " + rule);
        }
    }

    /** Runs iptables; false if it is missing, not permitted, or fails. */
    private static boolean iptables(String action, List<String> rule) {
        List<String> command = new ArrayList<>(List.of("iptables", "-w", action));
        command.addAll(rule);
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException missing) {
            return false;
        }
    }
}
