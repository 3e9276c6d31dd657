package io.windlass.edge.node.routing;

import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.SegmentedLog;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The replicas of one partition in one process. The test chooses the leader, delays commits for
 * single nodes, and can stop commits; each replica has a real log.
 */
final class ChosenGroup {
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final List<Frame> committed = new ArrayList<>();
    private final List<Frame> proposed = new ArrayList<>();
    private final Set<String> late = new HashSet<>();
    private final Set<String> deaf = new HashSet<>();
    private Optional<String> leader = Optional.empty();
    private boolean isStuck;
    private int term;

    private record Frame(int term, Consensus.Proposal events) {}

    /** The replica of a node. */
    synchronized Consensus join(PartitionPorts world, RaftSettings settings) {
        Member member = new Member(world, settings);
        members.put(settings.node(), member);
        return member;
    }

    /** Makes {@code node} the leader, and drops the uncommitted frames. */
    synchronized void lead(String node) {
        term++;
        leader = Optional.of(node);
        proposed.clear();
        isStuck = false;
        int now = term;
        members.forEach((name, member) -> {
            if (name.equals(node)) {
                member.tell(listener -> listener.settled(now));
                member.tell(listener -> listener.leading(now));
            } else {
                member.tell(listener -> listener.following(Optional.empty()));
                member.tell(listener -> listener.settled(now));
                member.tell(listener -> listener.following(leader));
            }
        });
    }

    /** Leaves the group without a leader; proposed frames may still commit. */
    synchronized void loseLeader() {
        leader = Optional.empty();
        members.values().forEach(one -> one.tell(listener -> listener.following(leader)));
    }

    /** Tells a replica that there is no leader, and then stops its notifications. */
    synchronized void deafen(String node) {
        members.get(node).tell(listener -> listener.following(Optional.empty()));
        block(node);
    }

    /** Stops the notifications of a replica, which keeps naming the leader that it knows. */
    synchronized void block(String node) {
        deaf.add(node);
    }

    /** Resumes the notifications of a replica, and delivers the leader and the missed commits. */
    synchronized void wake(String node) {
        deaf.remove(node);
        members.get(node).tell(listener -> listener.following(leader));
        catchUp(node);
    }

    /** Whether a replica waits for the confirmation that it is up to date. */
    synchronized boolean isAsking(String node) {
        return !members.get(node).questions.isEmpty();
    }

    /** Stops all commits until the next leader. */
    synchronized void stick() {
        isStuck = true;
    }

    /** The number of events that wait for ever. */
    synchronized int stuck() {
        return proposed.stream().mapToInt(frame -> frame.events.count()).sum();
    }

    /** Releases all waiting requests. */
    void end() {
        lead("nobody");
    }

    /** Withholds further commits from a node. */
    synchronized void delay(String node) {
        late.add(node);
    }

    /** Delivers the withheld commits to a node. */
    synchronized void catchUp(String node) {
        late.remove(node);
        members.get(node).deliver();
    }

    private synchronized void propose(Member from, Frame frame) {
        if (!leader.equals(Optional.of(from.settings.node())) || frame.term != term) {
            from.tell(Consensus.Listener::refused);
        } else if (isStuck) {
            proposed.add(frame);
        } else {
            committed.add(frame);
            members.values().forEach(Member::deliver);
        }
    }

    private synchronized void confirm(Member from, Consumer<Boolean> onDone) {
        if (leader.isEmpty()) {
            from.tell(listener -> onDone.accept(false));
            return;
        }
        from.questions.add(onDone);
        from.deliver();
    }

    private final class Member implements Consensus {
        private final PartitionPorts world;
        private final RaftSettings settings;
        private final List<Consumer<Boolean>> questions = new ArrayList<>();
        private SegmentedLog log;
        private Listener listener;
        private int delivered;

        Member(PartitionPorts world, RaftSettings settings) {
            this.world = world;
            this.settings = settings;
        }

        @Override
        public void start(StartPoint from, Listener newListener) {
            synchronized (ChosenGroup.this) {
                try {
                    log = new SegmentedLog(world.disk(), settings.log(), new LogEnd(0, 0, 0, 0));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                listener = newListener;
                tell(Listener::recovered);
                deliver();
            }
        }

        @Override
        public void propose(int ofTerm, Proposal events) {
            ChosenGroup.this.propose(this, new Frame(ofTerm, events));
        }

        @Override
        public void confirm(Consumer<Boolean> onDone) {
            ChosenGroup.this.confirm(this, onDone);
        }

        @Override
        public void compare(long sequence, long digest) {}

        @Override
        public void handOver(Optional<String> node) {}

        @Override
        public void remove(String node, Consumer<Boolean> onDone) {}

        @Override
        public void stop() {}

        void tell(Consumer<Listener> news) {
            if (deaf.contains(settings.node())) {
                return;
            }
            Listener told = listener;
            world.partitionLoop().execute(() -> news.accept(told));
        }

        void deliver() {
            if (listener == null || late.contains(settings.node())) {
                return;
            }
            for (; delivered < committed.size(); delivered++) {
                Frame frame = committed.get(delivered);
                FrameLocation place = append(frame);
                tell(one -> one.committed(frame.term, frame.events, place));
            }
            questions.forEach(question -> tell(any -> question.accept(true)));
            questions.clear();
        }

        private FrameLocation append(Frame frame) {
            Proposal events = frame.events;
            LogFrameHeader header = new LogFrameHeader(
                    LogFrameHeader.lengthFor(events.bytes().length),
                    LogFrameHeader.Kind.EVENTS,
                    frame.term,
                    frame.term,
                    events.count(),
                    delivered + 1,
                    events.firstSequence(),
                    events.timeNanos(),
                    delivered);
            try {
                FrameLocation place = log.append(header, events.bytes());
                log.flush();
                return place;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
