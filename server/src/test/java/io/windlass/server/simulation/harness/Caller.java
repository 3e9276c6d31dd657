package io.windlass.server.simulation.harness;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Retries one call of any feature until it has an outcome. */
public final class Caller {
    private static final long PATIENCE_NANOS = 8 * Scheduler.SECOND;
    private static final long PAUSE_NANOS = 300 * Scheduler.MILLI;

    private final Scheduler scheduler;
    private final Chance chance;
    private final Site node;
    private final int partitions;
    private int attempt;
    private boolean isDone;

    /** The nodes that take the calls. */
    public interface Site {
        /**
         * The replica that decides a partition, counted from 0; empty while calls are not taken.
         */
        Optional<Life> serving(int partition);
    }

    public Caller(Scheduler scheduler, Chance chance, Site node, int partitions) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.node = node;
        this.partitions = partitions;
    }

    /** Reports the final outcome once; pending and unknown outcomes are retried. */
    public void ask(Feature<?> feature, Call call, Consumer<Answer> then) {
        ask(
                (lives, onReply) ->
                        new Door<>(feature, lives, lives).call(lives.get(0).shared(), call, onReply),
                then);
    }

    /** The same, but never as during an upgrade. */
    public void askUpgraded(Feature<?> feature, Call call, Consumer<Answer> then) {
        ask(
                (lives, onReply) -> new Door<>(feature, lives, lives)
                        .upgraded()
                        .call(lives.get(0).shared(), call, onReply),
                then);
    }

    /** The same for a plan, which every attempt begins anew. */
    public <S> void run(Feature<S> feature, Plan<S> plan, Consumer<Answer> then) {
        ask((lives, onReply) -> new Door<>(feature, lives, lives).run(plan, onReply), then);
    }

    private void ask(BiConsumer<List<Life>, Consumer<Reply>> call, Consumer<Answer> then) {
        if (isDone) {
            return;
        }
        attempt++;
        int own = attempt;
        scheduler.after(PATIENCE_NANOS, () -> again(own, call, then));
        List<Life> lives = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            node.serving(i).ifPresent(lives::add);
        }
        if (lives.size() < partitions) {
            scheduler.after(chance.nanos(PAUSE_NANOS), () -> again(own, call, then));
            return;
        }

        call.accept(lives, reply -> {
            if (isOpen(reply.answer())) {
                scheduler.after(chance.nanos(PAUSE_NANOS), () -> again(own, call, then));
            } else if (!isDone) {
                isDone = true;
                then.accept(reply.answer());
            }
        });
    }

    private void again(int own, BiConsumer<List<Life>, Consumer<Reply>> call, Consumer<Answer> then) {
        if (own == attempt) {
            ask(call, then);
        }
    }

    private static boolean isOpen(Answer answer) {
        return answer instanceof Unavailable
                || (answer instanceof Answer.Accepted accepted && accepted.success() == Answer.Success.PENDING);
    }
}
