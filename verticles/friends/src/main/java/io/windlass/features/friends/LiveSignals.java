package io.windlass.features.friends;

import io.windlass.features.friends.state.Friends;
import io.windlass.kernel.signal.Outbox;
import io.windlass.kernel.signal.SignalDesk;
import io.windlass.kernel.signal.SignalView;
import io.windlass.kernel.signal.Signals;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import java.util.function.IntSupplier;

/** Creates the views and desks of live locations. */
record LiveSignals(LiveRules rules, Trails trails, Positions positions, LocationMemory memory)
        implements Signals<Friends> {
    @Override
    public SignalView view(Friends committed, int partition, int partitions) {
        PositionExchange exchange = new PositionExchange(
                positions,
                shown -> committed
                        .user(shown)
                        .filter(user -> user.home(partitions, committed.forks.wholeFrom()) == partition));
        return new PositionView(
                committed.graph(),
                committed,
                new InvitationView(committed),
                trails,
                exchange,
                memory,
                rules.inactiveNanos());
    }

    @Override
    public SignalDesk desk(int partitions, IntSupplier wholeFrom, Outbox<Integer> out) {
        return new LiveDesk(partitions, wholeFrom, rules, out);
    }
}
