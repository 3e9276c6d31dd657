package io.windlass.kernel.raft;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.report.RaftGroupMembers;
import io.microraft.report.RaftNodeReport;
import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.Envelope.Kind;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.RaftSettings;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Lead;
import io.windlass.kernel.raft.replica.ReplicaPlacement.Wanted;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Changes the members of a running group, one at a time. A member without a vote broadcasts JOIN
 * (its applied index u64) periodically, and the leader takes one step per request:
 *
 * <pre>
 *   its node had another member, on a disk that is gone   -> that one is removed
 *   a stranger                                            -> follows without a vote
 *   follows, and has nearly everything                    -> votes
 * </pre>
 *
 * <p>The old member is removed first because MicroRaft allows at most two learners; a node that
 * lost its disk repeatedly could otherwise never rejoin.
 *
 * <p>With a {@code ReplicaPlacement} the leader admits only wanted nodes, and removes the other
 * members once all wanted ones vote. A stale placement therefore costs a move, never a copy. See
 * {@link Departure} for the end of a removed member.
 *
 * <p>Used on the Raft loop.
 */
final class Membership {

    private final String self;
    private final RaftSettings settings;
    private final ReplicaLink link;
    private final RaftTasks tasks;
    private final Leadership leadership;
    private final Departure departure;
    private final LongSupplier applied;
    private final Runnable handOver;
    private final Laggards laggards;

    private boolean wasDeciding;

    /** The {@link #standing} at which the group last needed no change. */
    private List<Object> settled = List.of();

    /**
     * @param applied the newest index that this member has applied
     * @param handOver gives the lead to another member
     */
    Membership(
            String self,
            Library library,
            Leadership leadership,
            Departure departure,
            Laggards laggards,
            LongSupplier applied,
            Runnable handOver) {
        this.self = self;
        this.settings = library.settings();
        this.link = library.link();
        this.tasks = library.tasks();
        this.leadership = leadership;
        this.departure = departure;
        this.applied = applied;
        this.handOver = handOver;
        this.laggards = laggards;
    }

    /** Asks to join as long as this member has no vote, or may have been removed. */
    void ask(RaftNode node) {
        if (node.getStatus() == RaftNodeStatus.TERMINATED) {
            return;
        }
        if (leadership.decides()) {
            lead(node);
        } else if (!hasVote(node) || mayBeRemoved()) {
            byte[] message = new Envelope(Kind.JOIN, self, "")
                    .open(8)
                    .u64(applied.getAsLong())
                    .toBytes();
            settings.others().forEach(name -> link.send(name, List.of(message)));
        }
        tasks.atNextTick(() -> ask(node));
    }

    /** Reports a change of leadership at once. Called after each batch of tasks. */
    void look(RaftNode node) {
        if (leadership.decides() && !wasDeciding) {
            wasDeciding = true;
            tasks.enter(() -> lead(node));
        } else if (!leadership.leads() && wasDeciding) {
            wasDeciding = false;
            settled = List.of();
            settings.placement().leads(Optional.empty());
        }
    }

    /** Takes the next step for a member that asks, if this one leads and no change is under way. */
    void step(RaftNode node, String member, Source request) {
        long has = request.u64();
        inspect(node, report -> step(node, report, member, has));
    }

    /**
     * Removes the members of a node that is gone for good.
     *
     * @param onDone called with true when there is none left, false if a change did not commit
     */
    void remove(RaftNode node, String name, Consumer<Boolean> onDone) {
        RaftGroupMembers members = node.getCommittedMembers();
        Optional<RaftEndpoint> member = members.getMembers().stream()
                .filter(one -> node(one).equals(name))
                .findFirst();
        if (member.isEmpty()) {
            onDone.accept(true);
            return;
        }
        RaftTasks.watch(
                node.changeMembership(member.get(), MembershipChangeMode.REMOVE_MEMBER, members.getLogIndex())
                        .thenAccept(done -> remove(node, name, onDone)),
                problem -> onDone.accept(false));
    }

    /** Whether this member has a vote, as far as it knows. */
    boolean hasVote(RaftNode node) {
        return votes(node.getCommittedMembers(), new Member(self));
    }

    /** The leader stops sending to a member as soon as it appends the member's removal. */
    private boolean mayBeRemoved() {
        return settings.placement()
                .wanted()
                .filter(wanted ->
                        leadership.leader().isEmpty() || !wanted.nodes().contains(settings.node()))
                .isPresent();
    }

    private void inspect(RaftNode node, Consumer<RaftNodeReport> reader) {
        RaftTasks.watch(
                node.getReport().thenAccept(answer -> {
                    if (leadership.decides()) {
                        reader.accept(answer.getResult());
                    }
                }),
                problem -> {});
    }

    private void step(RaftNode node, RaftNodeReport report, String id, long has) {
        if (report.getStatus() != RaftNodeStatus.ACTIVE) {
            return;
        }
        RaftGroupMembers members = report.getCommittedMembers();
        RaftEndpoint member = new Member(id);
        Optional<Wanted> wanted = settings.placement().wanted();
        boolean isWanted = wanted.isEmpty() || wanted.get().nodes().contains(node(member));
        // A founder may have been removed before it got an entry, and MicroRaft never admits one
        // again.
        boolean wasMember = has > 0 || report.getInitialMembers().getMembers().contains(member);
        if (wanted.isPresent() && !members.getMembers().contains(member) && (wasMember || !isWanted)) {
            departure.announce(id, report.getTerm().getTerm(), report.getLog().getCommitIndex());
        } else if (isWanted) {
            admit(node, report, member, has);
        }
    }

    private void admit(RaftNode node, RaftNodeReport report, RaftEndpoint member, long has) {
        RaftGroupMembers members = report.getCommittedMembers();
        Optional<RaftEndpoint> earlier = members.getMembers().stream()
                .filter(other -> node(other).equals(node(member)))
                .filter(other -> !other.equals(member))
                .findFirst();
        if (earlier.isPresent()) {
            if (laggards.isGone(earlier.get(), report)) {
                change(node, earlier.get(), MembershipChangeMode.REMOVE_MEMBER);
            }
        } else if (!members.getMembers().contains(member)) {
            change(node, member, MembershipChangeMode.ADD_LEARNER);
        } else if (!votes(members, member) && has >= members.getLogIndex() && MemberProgress.isNear(report, member)) {
            change(node, member, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
        }
    }

    private List<Object> standing(RaftNode node) {
        return List.of(
                leadership.term(),
                node.getEffectiveMembers().getLogIndex(),
                laggards.inSync(),
                settings.placement().wanted());
    }

    private void lead(RaftNode node) {
        List<Object> standing = standing(node);
        if (standing.equals(settled)) {
            return;
        }
        inspect(node, report -> {
            Lead lead = MemberProgress.describe(report, laggards.inSync());
            settings.placement().leads(Optional.of(lead));
            if (report.getStatus() == RaftNodeStatus.ACTIVE) {
                settings.placement().wanted().ifPresent(wanted -> shed(node, report, wanted, lead));
                boolean isAsWanted = settings.placement().wanted().stream()
                        .allMatch(wanted -> wanted.nodes().containsAll(lead.voters()));
                settled = isAsWanted && lead.learners().isEmpty() && standing.equals(standing(node))
                        ? standing
                        : List.of();
            }
        });
    }

    /** Removes one member that is not wanted: learners first, then the furthest behind. */
    private void shed(RaftNode node, RaftNodeReport report, Wanted wanted, Lead lead) {
        RaftGroupMembers members = report.getCommittedMembers();
        Optional<RaftEndpoint> surplus = members.getMembers().stream()
                .filter(one ->
                        !wanted.nodes().contains(node(one)) && !one.getId().equals(self))
                .min(Comparator.<RaftEndpoint, Boolean>comparing(one -> votes(members, one))
                        .thenComparingLong(one -> MemberProgress.matched(report, one)));
        boolean isReplaced = lead.voters().containsAll(wanted.nodes());
        if (surplus.isPresent()) {
            if (!votes(members, surplus.get()) || (isReplaced && worksWithout(report, surplus.get()))) {
                change(node, surplus.get(), MembershipChangeMode.REMOVE_MEMBER);
            }
        } else if (isReplaced && !wanted.nodes().contains(settings.node())) {
            handOver.run();
        }
    }

    /** Whether most of the other voters are connected and have nearly everything. */
    private boolean worksWithout(RaftNodeReport report, RaftEndpoint member) {
        Collection<RaftEndpoint> voters = report.getCommittedMembers().getVotingMembers();
        long followers = voters.stream()
                .filter(one -> !one.equals(member) && !one.getId().equals(self))
                .filter(one -> link.isReachable(node(one)) && MemberProgress.isNear(report, one))
                .count();
        return 1 + followers > (voters.size() - 1) / 2;
    }

    /** Requests a change. Failures are ignored, because the next period retries it. */
    private static void change(RaftNode node, RaftEndpoint member, MembershipChangeMode mode) {
        long asOf = node.getCommittedMembers().getLogIndex();
        RaftTasks.watch(node.changeMembership(member, mode, asOf), problem -> {});
    }

    private static boolean votes(RaftGroupMembers members, RaftEndpoint member) {
        return members.getVotingMembers().contains(member);
    }

    private static String node(RaftEndpoint member) {
        return Member.node(member.getId().toString());
    }
}
