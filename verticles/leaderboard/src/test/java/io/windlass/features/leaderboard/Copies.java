package io.windlass.features.leaderboard;

import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.feature.contract.CalledGroup;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.function.Consumer;

/** Carries the copies of scores between the partitions of a test. */
public final class Copies {
    private final CalledGroup<Leaderboards> group;
    private final List<Leaderboards> states;

    public Copies(CalledGroup<Leaderboards> group) {
        this.group = group;
        this.states = group.partitions().stream()
                .map(one -> group.feature().state(one.tables().committed()))
                .toList();
    }

    /** Delivers each copy twice. */
    public void carry() {
        for (int from = 0; from < states.size(); from++) {
            for (int to = 0; to < states.size(); to++) {
                Consumer<Command<Leaderboards>> receiver = group.partitions().get(to)::submit;
                Mail.carry(
                        group.feature(),
                        states.get(from),
                        Lineage.in(states.get(to).forks.generation(), to + 1),
                        group.partitions().get(from)::submit,
                        receiver.andThen(receiver));
            }
        }
        group.partitions().forEach(LiveRun::commitAll);
    }
}
