package io.windlass.server.simulation.wallet;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The history of one partition: everything that any of its replicas ever committed.
 *
 * <p>Checks that a committed frame comes again in every later life (I13), that only frames that
 * were proposed as a whole commit (I15), that sequences have no gap and times increase (I6), that
 * the digest at a sequence is the same on every replica (I11) and however it was reached (I12,
 * T50), and by {@link Balances} what the events say; and that a term has one leader (I14, T21), who
 * has all that had committed before it.
 */
public final class Ledger {
    private final int partition;
    private final SharedChanges shared;
    private final Crossings crossings;
    private final Balances balances;
    private final Tries tries;
    private final Map<Long, Frame> frames = new HashMap<>();
    private final Set<Frame> proposed = new HashSet<>();
    private final Map<Long, Long> digests = new HashMap<>();
    private final Map<Id, Outcome> outcomes = new HashMap<>();
    private final Map<String, Long> currencies = new HashMap<>();
    private final Map<Long, Integer> terms = new HashMap<>();
    private final Map<Integer, String> leaders = new HashMap<>();
    private final Map<Integer, Long> taken = new HashMap<>();

    private final Set<TriedFact.Deferred> deferred = new HashSet<>();
    private long size;
    private final Map<Long, String> accountIds = new HashMap<>();
    private long lastTime;
    private long sharedNumber;
    private Optional<Ledger> parent = Optional.empty();
    private List<Ledger> children = List.of();

    /** The ledger of a partition in which nothing has committed. */
    public Ledger(int partition, SharedChanges shared, Crossings crossings) {
        this.crossings = crossings;
        this.partition = partition;
        this.balances = new Balances(crossings);
        this.tries = new Tries(partition, balances, crossings.groups());
        this.shared = shared;
    }

    /** The scope of a transaction id, and the id. */
    public record Id(String source, String id) {}

    /** The outcome of a transfer, with its place in the log and its time. */
    record Outcome(long sequence, long timeNanos, Balances.Transfer transfer) {}

    private record Frame(long firstSequence, long timeNanos, List<Long> hashes) {}

    /** The number of committed events. */
    public long size() {
        return size;
    }

    public int partition() {
        return partition;
    }

    /** The partition that has logged the event at {@code sequence}: this one, or an ancestor. */
    int partitionAt(long sequence) {
        return parent.filter(one -> sequence <= one.size)
                .map(one -> one.partitionAt(sequence))
                .orElse(partition);
    }

    /** The two ledgers that go on after a split; none before it. */
    public List<Ledger> children() {
        return children;
    }

    /** Ends the log of a partition whose group had {@code partitions}. Nothing may be in flight. */
    public void split(int partitions) {
        Violation.unless(crossings.areOver(), () -> "split: decided before the end of " + crossings);
        children = Lineage.descendants(partition, Lineage.generation(partition) + 1)
                .mapToObj(number -> child(number, 2 * partitions))
                .toList();
        crossings.stripes().ended(balances);
    }

    private Ledger child(int number, int partitions) {
        Ledger child = new Ledger(number, shared, crossings);
        child.parent = Optional.of(this);
        child.frames.putAll(frames);
        child.digests.putAll(digests);
        child.outcomes.putAll(outcomes);
        child.currencies.putAll(currencies);
        child.terms.putAll(terms);
        child.accountIds.putAll(accountIds);
        child.size = size;
        child.lastTime = lastTime;
        child.sharedNumber = sharedNumber;
        int index = Lineage.index(number);
        // A stripe that is at home in neither child goes to the lower one.
        child.balances.inherit(
                balances,
                size + 1,
                id -> Names.home(id, partitions) / 2 == index / 2
                        ? Names.home(id, partitions) == index
                        : index % 2 == 0);
        return child;
    }

    /** The money that is on its way between all partitions. */
    Crossings crossings() {
        return crossings;
    }

    /** The number of committed changes of the shared tables. */
    public long sharedNumber() {
        return sharedNumber;
    }

    /** The currencies that clients have registered, and where. */
    Map<String, Long> currencies() {
        return currencies;
    }

    Balances balances() {
        return balances;
    }

    Optional<Outcome> outcome(Id id) {
        return Optional.ofNullable(outcomes.get(id));
    }

    Collection<Outcome> outcomes() {
        return outcomes.values();
    }

    public void proposed(Proposal proposal) {
        proposed.add(frame(proposal, Fact.read(proposal.bytes(), proposal.count(), new HashMap<>())));
    }

    /**
     * Records that a frame of a term was committed by a process that has seen everything up to
     * {@code seen}.
     */
    public void committed(int term, Proposal proposal, long seen) {
        Violation.unless(
                proposal.firstSequence() == seen + 1, () -> "I6: after " + seen + " comes " + proposal.firstSequence());
        List<Fact.Hashed> facts = Fact.read(proposal.bytes(), proposal.count(), accountIds);
        Frame frame = frame(proposal, facts);
        if (frame.firstSequence() <= size) {
            Violation.unless(
                    frame.equals(frames.get(frame.firstSequence())),
                    () -> "I13: the committed frame at " + frame.firstSequence() + " has changed");
            Violation.unless(
                    term == terms.get(frame.firstSequence()),
                    () -> "I13: the frame at " + frame.firstSequence() + " has another term");
            return;
        }
        Violation.unless(
                proposed.contains(frame),
                () -> "I15: the frame at " + frame.firstSequence() + " was never proposed like this");
        Violation.unless(frame.timeNanos() > lastTime, "I6: time does not increase");
        lastTime = frame.timeNanos();
        frames.put(frame.firstSequence(), frame);
        terms.put(frame.firstSequence(), term);
        facts.forEach(fact -> apply(fact.fact()));
    }

    /** A node begins to lead in a term, having seen everything up to {@code seen}. */
    public void led(int term, String node, long seen) {
        String other = leaders.putIfAbsent(term, node);
        Violation.unless(
                other == null || other.equals(node),
                () -> "two leaders in term " + term + ": " + other + " and " + node);
        // Nobody waits for a leader who is told so late that others have decided since.
        Violation.unless(
                seen == size || terms.getOrDefault(seen + 1, 0) > term,
                () -> "I13: events " + (seen + 1) + " to " + size + " are lost");
    }

    /** Records the digest of the rows at a sequence. */
    public void digest(long sequence, long digest) {
        Long other = digests.putIfAbsent(sequence, digest);
        Violation.unless(
                other == null || other == digest,
                () -> "I12: the digest at " + sequence + " depends on how it was reached");
    }

    private void apply(Fact fact) {
        Violation.unless(children.isEmpty(), () -> "split: partition " + partition + " goes on with " + fact);
        Violation.unless(
                fact instanceof Fact.Divided == (parent.isPresent() && size == parent.get().size),
                () -> "split: event " + (size + 1) + " of partition " + partition + " is " + fact);
        size++;
        if (fact instanceof Fact.Shared change) {
            shared.committed(partition, sharedNumber, change);
            sharedNumber++;
        }
        if (fact instanceof Fact.Registered registered) {
            currencies.put(registered.code(), size);
        }
        cross(fact);
        Optional<Balances.Transfer> transfer = fact instanceof TriedFact tried
                ? tries.apply(tried, size, lastTime)
                : balances.apply(fact, size, lastTime);
        crossings.checkSpendable();
        if (transfer.isPresent()) {
            Id id = new Id(transfer.get().from(), transfer.get().id());
            Outcome other = outcomes.put(id, new Outcome(size, lastTime, transfer.get()));
            Violation.unless(other == null, () -> "I7: " + id + " has a second outcome at " + size);
            if (transfer.get().word().isEmpty()) {
                crossings.executed(id);
                crossings.refunds().settled(id, transfer.get().amount());
            }
        }
    }

    private void cross(Fact fact) {
        if (fact instanceof Fact.Reserved reserved) {
            crossings.reserved(reserved.wanted(), size);
        } else if (fact instanceof Fact.Credited credited) {
            crossings.said(credited.wanted(), credited.code());
            take(credited.sender(), credited.number());
        } else if (fact instanceof Fact.Ended ended) {
            crossings.ended(ended.wanted(), ended.code());
            take(ended.sender(), ended.number());
        } else if (fact instanceof Fact.Synced synced) {
            take(synced.sender(), synced.number());
        } else if (fact instanceof TriedFact.Taken taken) {
            if (!deferred.remove(new TriedFact.Deferred(taken.sender(), taken.number()))) {
                take(taken.sender(), taken.number());
            }
            if (taken instanceof TriedFact.Deferred waiting) {
                deferred.add(waiting);
            }
        }
    }

    /** Records a received message, and checks the order for its sender. */
    private void take(int sender, long number) {
        long last = taken.getOrDefault(sender, 0L);
        boolean isStep = sender < 0;
        Violation.unless(
                isStep ? number > last : number == last + 1, "channels: " + number + " is taken after " + last);
        taken.put(sender, number);
    }

    private static Frame frame(Proposal proposal, List<Fact.Hashed> facts) {
        List<Long> hashes = new ArrayList<>();
        facts.forEach(fact -> hashes.add(fact.hash()));
        return new Frame(proposal.firstSequence(), proposal.timeNanos(), hashes);
    }

    /** The time of the newest frame. */
    public long lastTime() {
        return lastTime;
    }
}
