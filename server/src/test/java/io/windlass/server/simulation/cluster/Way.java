package io.windlass.server.simulation.cluster;

import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Pace;
import io.windlass.server.simulation.harness.Scheduler;
import java.util.ArrayDeque;

/**
 * One direction of a connection between two nodes. Messages arrive in order, sometimes late. If the
 * connection breaks, messages in flight may be lost, reordered or duplicated.
 */
final class Way {
    private static final int HELD_MAX = 1_000;

    private final Scheduler scheduler;
    private final Chance chance;
    private final Network.Weather weather;
    private final ArrayDeque<Message> messages = new ArrayDeque<>();
    private final ArrayDeque<Message> held = new ArrayDeque<>();
    private Cut cut = Cut.NONE;
    private long busyUntil;

    /** The fate of messages in this direction. */
    enum Cut {
        /** They arrive. */
        NONE,
        /** They are lost. */
        LOSES,
        /** They arrive when the cut ends, as if retransmitted. */
        HOLDS
    }

    /** A message in flight: its receiver, and the action to run on arrival. */
    private record Message(Pace target, Runnable arrival) {}

    Way(Scheduler scheduler, Chance chance, Network.Weather weather) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.weather = weather;
    }

    boolean isCut() {
        return cut != Cut.NONE;
    }

    void cut(Cut kind) {
        cut = kind;
    }

    void heal() {
        cut = Cut.NONE;
        while (!held.isEmpty()) {
            put(held.remove());
        }
    }

    void send(Pace target, Runnable arrival) {
        if (cut == Cut.LOSES || chance.between(1, 1_000) <= weather.lostOfThousand()) {
            return;
        }
        put(new Message(target, arrival));
    }

    /** Drops the messages in flight, because the receiver is gone. */
    void lose() {
        messages.clear();
        held.clear();
    }

    /** Breaks the connection and reconnects at once. */
    void breakOff() {
        held.clear();
        while (!messages.isEmpty()) {
            Message message = messages.remove();
            int copies = chance.percent(50) ? 0 : chance.between(1, 2);
            for (int i = 0; i < copies; i++) {
                scheduler.after(latency() + latency(), () -> straggle(message));
            }
        }
    }

    private void put(Message message) {
        busyUntil = Math.max(busyUntil, scheduler.now() + latency());
        messages.add(message);
        scheduler.at(busyUntil, this::next);
    }

    /** Delivers the next message, unless a broken connection has dropped it. */
    private void next() {
        if (messages.isEmpty()) {
            return;
        }
        Message first = messages.element();
        if (first.target().isPaused()) {
            scheduler.at(first.target().wakesAt(), this::next);
            return;
        }
        messages.remove();
        if (cut == Cut.NONE) {
            first.arrival().run();
        } else if (cut == Cut.HOLDS && held.size() < HELD_MAX) {
            held.add(first);
        }
    }

    private void straggle(Message message) {
        if (message.target().isPaused()) {
            scheduler.at(message.target().wakesAt(), () -> straggle(message));
        } else if (cut == Cut.NONE) {
            message.arrival().run();
        }
    }

    private long latency() {
        long most = chance.percent(1) ? weather.tailNanos() : weather.latencyNanos();
        return chance.nanos(most);
    }
}
