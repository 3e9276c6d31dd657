package io.windlass.edge.node.outbound;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.outbound.QuotaPacer.SendPermit;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.OutboundCall;
import io.windlass.kernel.effect.Outside;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.ports.MissingKeyException;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Sends the due effects of one feature in one partition, and submits their results as commands. The
 * results of one frame cause one poll, so a backlog drains without waiting for the timer. Any
 * thread.
 *
 * @param <S> the state of the feature
 */
final class EffectRun<S> {
    static final int IN_FLIGHT_MAX = 1_000;

    private final Sender<S> sender;
    private final Outside outside;
    private final QuotaPacer pacer;
    private final AtomicBoolean isPollQueued = new AtomicBoolean();

    /** The ids of effects whose result command has no answer yet. */
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    /**
     * The ids of effects that ended since the last tick. One whose result was not recorded is still
     * due, and would otherwise be resent in a busy loop.
     */
    private final Set<String> ended = ConcurrentHashMap.newKeySet();

    /** A feature in its partition. Each method returns false if it could not queue its work. */
    interface Sender<S> {
        /** Passes the due effects to {@code reader} on the partition's loop. */
        boolean poll(Consumer<List<Effect<S>>> reader);

        /** Submits a command, and calls {@code onAnswer} on the partition's loop. */
        boolean submit(Command<S> command, Runnable onAnswer);
    }

    EffectRun(Sender<S> sender, Outside outside, QuotaPacer pacer) {
        this.pacer = pacer;
        this.sender = sender;
        this.outside = outside;
    }

    /** Sends all due effects that are not in flight. Called by a timer. */
    void tick() {
        ended.clear();
        poll();
    }

    private void poll() {
        if (isPollQueued.compareAndSet(false, true) && !sender.poll(this::sendAll)) {
            isPollQueued.set(false);
        }
    }

    private void sendAll(List<Effect<S>> due) {
        isPollQueued.set(false);
        for (Effect<S> effect : due) {
            if (inFlight.size() < IN_FLIGHT_MAX && !ended.contains(effect.id()) && !inFlight.contains(effect.id())) {
                effect.quota()
                        .map(pacer::take)
                        .orElse(Optional.of(SendPermit.UNLIMITED))
                        .ifPresent(permit -> send(effect, permit));
            }
        }
    }

    private void send(Effect<S> effect, SendPermit permit) {
        inFlight.add(effect.id());
        Consumer<CallResult> onResult = result -> {
            if (permit.accepts(result)) {
                submit(effect, result);
            } else {
                end(effect);
            }
        };
        OutboundCall call;
        try {
            call = effect.call();
        } catch (MissingKeyException locked) {
            onResult.accept(CallResult.failed(locked.getMessage()));
            return;
        } catch (RowNotFetchedException missing) {
            inFlight.remove(effect.id());
            return;
        } catch (RuntimeException | Error bug) {
            InternalErrors.EFFECT.add(bug);
            end(effect);
            return;
        }
        outside.send(call, onResult);
    }

    /** If a bug prevents building the command, the effect stalls until another node leads. */
    private void submit(Effect<S> effect, CallResult result) {
        Command<S> command;
        try {
            command = effect.then().apply(result);
        } catch (RuntimeException | Error bug) {
            InternalErrors.EFFECT.add(bug);
            return;
        }
        Runnable onAnswer = () -> {
            end(effect);
            poll();
        };
        if (!sender.submit(command, onAnswer)) {
            end(effect);
        }
    }

    private void end(Effect<S> effect) {
        ended.add(effect.id());
        inFlight.remove(effect.id());
    }
}
