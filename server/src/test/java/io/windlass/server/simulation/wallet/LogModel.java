package io.windlass.server.simulation.wallet;

import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks the logs of real nodes against the model of the simulation, after every event. The nodes
 * have to share a clock: frames are taken in the order of their times.
 */
public final class LogModel {
    private final Crossings crossings = new Crossings();
    private final List<Ledger> ledgers = new ArrayList<>();

    /** A committed frame of a partition, counted from 1. */
    public record Frame(int partition, int term, Proposal events) {}

    /** The outcome of an id; a balance is empty if the answer has none. */
    public record Outcome(
            long sequence, String id, boolean isDone, long amount, String fromBalance, String toBalance) {}

    /** A model without events. */
    public LogModel(int partitions) {
        SharedChanges shared = new SharedChanges();
        for (int partition = 1; partition <= partitions; partition++) {
            ledgers.add(new Ledger(partition, shared, crossings));
        }
    }

    /**
     * Checks all frames of a stopped node, and throws at the first broken invariant. Every further
     * node must have the same frames.
     */
    public void check(List<Frame> frames) {
        long[] seen = new long[ledgers.size()];
        for (Frame frame : frames.stream()
                .sorted(Comparator.comparingLong(one -> one.events.timeNanos()))
                .toList()) {
            int index = frame.partition - 1;
            ledgers.get(index).proposed(frame.events);
            ledgers.get(index).committed(frame.term, frame.events, seen[index]);
            seen[index] += frame.events.count();
        }
        Violation.unless(crossings.areOver(), () -> "I18: stays open: " + crossings);
    }

    /** The outcomes of a partition in the order of its log. */
    public List<Outcome> outcomes(int partition) {
        return ledgers.get(partition - 1).outcomes().stream()
                .map(LogModel::outcome)
                .sorted(Comparator.comparingLong(Outcome::sequence))
                .toList();
    }

    private static Outcome outcome(Ledger.Outcome logged) {
        Balances.Transfer one = logged.transfer();
        return new Outcome(
                logged.sequence(), one.id(), one.word().isEmpty(), one.amount(), one.fromBalance(), one.toBalance());
    }

    /** The posted balance of an account after an event, in minor units. */
    public long posted(String account, int partition, long sequence) {
        return ledgers.get(partition - 1)
                .balances()
                .find(account, sequence)
                .map(found -> found.posted().longValueExact())
                .orElse(0L);
    }
}
