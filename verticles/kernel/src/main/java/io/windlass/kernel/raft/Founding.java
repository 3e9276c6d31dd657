package io.windlass.kernel.raft;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.Envelope.Kind;
import io.windlass.kernel.raft.replica.GroupMembers;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Founds a group: nodes with empty disks find each other, and the one whose name sorts first names
 * the members. Nobody votes before that.
 *
 * <pre>
 *   every node without a group, periodically        UNFOUNDED            to all
 *   to the first node, if not founded itself        PROMISED             nobody else may found
 *   the first node, when all others have promised   FOUNDED members      to all
 *   a node with a group, to one without             FOUNDED members
 * </pre>
 *
 * <p>A member that is not among the founders had an empty disk after the group began. It is a new
 * member regardless of its node's name: it may follow and join, but has no vote until then.
 *
 * <p>A promise is bound to one incarnation of the first node, so a late message from an earlier
 * incarnation that lost its disk during founding is ignored.
 *
 * <p>With a placement only the nodes that it names take part, and only until it says that the group
 * exists.
 *
 * <p>Used on the Raft loop.
 */
final class Founding {
    private static final long PERIOD_NANOS = 50_000_000L;

    private final String self;
    private final RaftSettings settings;
    private final ReplicaLink link;
    private final RaftTasks tasks;
    private final Consumer<GroupMembers> onFounded;
    private final Map<String, String> promised = new HashMap<>();
    private Optional<String> founder = Optional.empty();
    private Optional<GroupMembers> founders = Optional.empty();

    /**
     * @param self the id of this member
     * @param settings names the nodes that found the group
     * @param onFounded called once with the founders
     */
    Founding(String self, RaftSettings settings, ReplicaLink link, RaftTasks tasks, Consumer<GroupMembers> onFounded) {
        this.self = self;
        this.settings = settings;
        this.link = link;
        this.tasks = tasks;
        this.onFounded = onFounded;
    }

    /** Restores the founders of an existing group. */
    void founded(GroupMembers those) {
        founders = Optional.of(those);
    }

    /** Looks for the others until the group is founded. */
    void begin() {
        if (founders.isPresent()) {
            return;
        }
        if (settings.founders().equals(List.of(settings.node()))) {
            found(GroupMembers.founders(List.of(self)));
            return;
        }
        settings.others().forEach(node -> send(Kind.UNFOUNDED, node, ""));
        tasks.after(PERIOD_NANOS, this::begin);
    }

    /** Handles a message from another member. */
    void received(Envelope envelope, Source source) {
        String sender = envelope.sender();
        if (envelope.kind() == Kind.FOUNDED) {
            GroupMembers those = GroupMembers.read(source);
            if (founders.isEmpty() && isPromised(sender, those)) {
                found(those);
            }
        } else if (founders.isPresent()) {
            tell(sender, founders.get());
        } else if (!settings.founders().containsAll(List.of(settings.node(), Member.node(sender)))) {
            return;
        } else if (envelope.kind() == Kind.PROMISED) {
            promised(sender);
        } else if (first().equals(Optional.of(Member.node(sender)))) {
            founder = Optional.of(sender);
            send(Kind.PROMISED, Member.node(sender), sender);
        }
    }

    /**
     * Whether a group is the one that this member has promised to wait for. Other members may
     * announce it too, because the first node may have lost its disk since.
     */
    private boolean isPromised(String sender, GroupMembers those) {
        return founder.isEmpty()
                || settings.founders().isEmpty()
                || founder.get().equals(sender)
                || those.all().contains(founder.get());
    }

    private void promised(String sender) {
        List<String> nodes = settings.founders();
        promised.put(Member.node(sender), sender);
        promised.keySet().retainAll(nodes);
        if (promised.size() == nodes.size() - 1) {
            List<String> all = new ArrayList<>(promised.values());
            all.add(self);
            Collections.sort(all);
            GroupMembers those = GroupMembers.founders(List.copyOf(all));
            found(those);
            promised.values().forEach(member -> tell(member, those));
        }
    }

    private void found(GroupMembers those) {
        founders = Optional.of(those);
        onFounded.accept(those);
    }

    private Optional<String> first() {
        return settings.founders().stream().min(Comparator.naturalOrder());
    }

    private void tell(String member, GroupMembers those) {
        var sink = new Envelope(Kind.FOUNDED, self, member).open(256);
        those.write(sink);
        link.send(Member.node(member), List.of(sink.toBytes()));
    }

    private void send(Kind kind, String node, String receiver) {
        link.send(node, List.of(new Envelope(kind, self, receiver).open(0).toBytes()));
    }
}
