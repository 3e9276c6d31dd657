package io.windlass.features.friends;

import io.windlass.base.wire.Id128;
import io.windlass.features.friends.state.Friends;
import io.windlass.features.friends.state.Link;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.friends.state.UserId;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.Outbox;
import io.windlass.kernel.table.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells the clients of a partition's users about their invitations. Used on the partition's loop. */
final class InvitationView {
    private final Friends committed;
    private final Listeners listeners = new Listeners();

    /** The invitations that have begun or ended since the last turn. */
    private final Map<Key, Link> changed = new LinkedHashMap<>();

    InvitationView(Friends committed) {
        this.committed = committed;
        committed.graph().whenInvitationChanges(row -> {
            if (!listeners.of(row.first()).isEmpty()
                    || !listeners.of(row.second()).isEmpty()) {
                changed.put(row.key(), row.link());
            }
        });
    }

    /** Subscribes a client, and sends it the open invitations, which it may have missed. */
    void watch(DeskAddress desk, int client, Id128 user, Outbox<DeskAddress> out) {
        Listener listener = new Listener(desk, client, user, Optional.empty());
        listeners.put(listener);
        committed.invitersOf(user).forEach(inviter -> tell(List.of(listener), Signal.INVITED, inviter, out));
    }

    void turn(Outbox<DeskAddress> out) {
        changed.forEach((key, invitation) -> committed.pairAt(key).ifPresent(pair -> compare(pair, invitation, out)));
        changed.clear();
    }

    private void compare(Pair pair, Link invitation, Outbox<DeskAddress> out) {
        UserId inviter = new UserId(pair.tenant(), invitation == Link.FIRST_INVITES ? pair.first() : pair.second());
        UserId invited = new UserId(pair.tenant(), pair.other(inviter.userId()));
        Link now = committed.link(pair);
        tell(listeners.of(invited.key()), now == invitation ? Signal.INVITED : Signal.UNINVITED, inviter.userId(), out);
        if (now == Link.FRIENDS) {
            tell(listeners.of(inviter.key()), Signal.ACCEPTED, invited.userId(), out);
        }
    }

    private static void tell(List<Listener> clients, int kind, String user, Outbox<DeskAddress> out) {
        clients.forEach(one -> out.to(one.desk()).u8(kind).u32(one.client()).text(user));
    }

    void leave(DeskAddress desk, int client) {
        listeners.remove(desk, client);
    }

    void forget(DeskAddress desk) {
        listeners.remove(desk);
    }

    void end() {
        committed.graph().whenInvitationChanges(row -> {});
    }
}
