package io.windlass.kernel.log;

import io.windlass.kernel.ports.ReplicaLink;
import java.util.ArrayList;
import java.util.List;

/** The link of a replica whose messages leave with its {@link RaftRounds}. Used on the Raft thread. */
public final class RoundLink implements ReplicaLink {
    private final ReplicaLink link;
    private final RaftRounds rounds;
    private final List<Runnable> held = new ArrayList<>();
    private boolean isHolding;

    public RoundLink(ReplicaLink link, RaftRounds rounds) {
        this.link = link;
        this.rounds = rounds;
    }

    /** Keeps further messages back until {@link #release}, since they may speak of frames that are not durable. */
    public void hold() {
        isHolding = true;
    }

    public void release() {
        isHolding = false;
        held.forEach(rounds::send);
        held.clear();
    }

    @Override
    public void send(String node, List<byte[]> message) {
        Runnable send = () -> link.send(node, message);
        if (isHolding) {
            held.add(send);
        } else {
            rounds.send(send);
        }
    }

    @Override
    public void open(Receiver receiver) {
        link.open(receiver);
    }

    @Override
    public boolean isReachable(String node) {
        return link.isReachable(node);
    }

    @Override
    public void close() {
        link.close();
    }

    @Override
    public int timeoutMillis() {
        return link.timeoutMillis();
    }
}
