package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Finding.Kind;
import io.windlass.server.chaos.Order;
import java.util.Iterator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Compares all client answers with the log, in position order. Each answer must be in the log once,
 * the log must hold nothing else, and every reported balance must match the log.
 */
final class Audit {
    private final History history;

    private final Iterator<Told> answers;

    private Told told;

    private Audit(History history) {
        this.history = history;

        this.answers = history.answers().iterator();
    }

    /**
     * Records every discrepancy in {@code history}; {@code balances} returns the balance that a
     * read should have shown.
     */
    static void compare(History history, List<Logged> events, ToLongFunction<Look> balances) {
        Audit audit = new Audit(history);
        audit.nextTold();

        events.forEach(audit::event);
        audit.toldBefore(Long.MAX_VALUE);
        history.looks().forEach(look -> audit.shown(look, balances.applyAsLong(look)));
    }

    private void event(Logged event) {
        toldBefore(event.position());

        if (told != null && told.position() == event.position()) {
            if (told.order().id().equals(event.id())) {
                same(told, event);
            } else {
                history.find(Kind.LOST, told.order().id(), event.id() + " has its position");
            }
            nextTold();
        } else {
            history.find(Kind.DOUBLED, event.id(), "is at " + event.position() + ", nobody was told so");
        }
    }

    private void same(Told answer, Logged event) {
        Order order = answer.order();
        if (answer.isDone() != event.isDone()
                || order.cents() != event.cents()
                || differ(answer.fromCents(), event.fromCents())
                || differ(answer.toCents(), event.toCents())) {
            history.find(Kind.WRONG, order.id(), "was answered " + answer + " and is " + event);
        }
    }

    private static boolean differ(long told, long logged) {
        return told != Told.UNKNOWN && logged != Told.UNKNOWN && told != logged;
    }

    /** Reports the answers before {@code position} that have no matching event in the log. */
    private void toldBefore(long position) {
        while (told != null && told.position() < position) {
            history.find(Kind.LOST, told.order().id(), "was at " + told.position() + " and is not");
            nextTold();
        }
    }

    private void shown(Look look, long cents) {
        if (cents != look.cents()) {
            history.find(Kind.WRONG, look.account(), "had " + cents + ", and " + look + " was shown");
        }
    }

    private void nextTold() {
        told = answers.hasNext() ? answers.next() : null;
    }
}
