package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;

/** The commands that a new leader decides before all others. */
final class Genesis {
    private final List<WaitingCommand<?>> commands = new ArrayList<>();
    private final Runnable done;
    private int decided;

    private Genesis(Runnable done) {
        this.done = done;
    }

    /** Tells the features that they lead, and returns their commands; {@code done} runs once those have committed. */
    static List<WaitingCommand<?>> commands(FeatureStates hosts, long timeNanos, Clock clock, Runnable done) {
        Genesis genesis = new Genesis(done);
        hosts.all().forEach(hosted -> genesis.add(hosted, timeNanos, clock));
        if (genesis.commands.isEmpty()) {
            done.run();
        }
        return List.copyOf(genesis.commands);
    }

    private <S> void add(Hosted<S> hosted, long timeNanos, Clock clock) {
        if (hosted.feature() instanceof ScheduledFeature<S> scheduled) {
            scheduled.lead(hosted.committed(), timeNanos);
        }
        for (Command<S> command : GenesisFeature.genesisOf(hosted.feature(), hosted.committed())) {
            commands.add(new WaitingCommand<>(hosted, command, this::answered, clock.monotonicNanos()));
        }
    }

    /** A command that was not decided is submitted again by the next leader. */
    private void answered(Reply reply) {
        boolean isDecided =
                !(reply.answer() instanceof Unavailable) || reply.answer().equals(FormatFeature.TOO_NEW);
        if (isDecided && ++decided == commands.size()) {
            done.run();
        }
    }
}
