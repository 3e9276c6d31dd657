package io.windlass.server.simulation.harness;

import io.windlass.kernel.partition.Reply;
import io.windlass.server.simulation.wallet.Answers;
import io.windlass.server.simulation.wallet.Deals;
import io.windlass.server.simulation.wallet.Names;
import io.windlass.server.simulation.wallet.Parcel;
import io.windlass.server.simulation.wallet.Told;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes calls in sequence, and retries each until it has an answer. */
public final class Client {
    private static final long BACKOFF_NANOS_MAX = 400 * Scheduler.MILLI;

    private final Scheduler scheduler;
    private final Chance chance;
    private final Service service;
    private final Answers answers;
    private final Trace trace;
    private final Wishes wishes;
    private final long thinkNanos;
    private final long patienceNanos;
    private final String name;
    private Optional<Wish> current = Optional.empty();
    private int left;
    private int attempt;
    private int turn;

    /** A client that has not begun. */
    public Client(
            String name,
            Scheduler scheduler,
            Chance chance,
            Drawn drawn,
            Wishes wishes,
            Service service,
            Answers answers,
            Trace trace) {
        this.name = name;
        this.scheduler = scheduler;
        this.chance = chance;
        this.service = service;
        this.answers = answers;
        this.trace = trace;
        this.wishes = wishes;
        this.thinkNanos = drawn.thinkNanos();
        this.patienceNanos = chance.between(1, 12) * Scheduler.SECOND;
        this.left = drawn.callsPerClient();
    }

    /** A client who deals with accounts in all partitions at once. */
    public static Client dealing(
            Scheduler scheduler,
            Chance chance,
            Drawn drawn,
            Names names,
            Service service,
            Answers answers,
            Trace trace) {
        Deals deals = new Deals(chance, names, "d");
        return new Client("d", scheduler, chance, drawn, deals, service, answers, trace);
    }

    /** Whether all its calls have their answers. */
    public boolean isDone() {
        return left == 0 && current.isEmpty();
    }

    /** The number of calls that it has not begun. */
    public int left() {
        return left;
    }

    /** Begins the next call after a while. */
    public void think() {
        if (left > 0) {
            scheduler.after(chance.nanos(thinkNanos), this::begin);
        }
    }

    private void begin() {
        turn++;
        Wish wish = wishes.next();
        if (!(wish instanceof Call call && call.is(Call.RESOLVE))) {
            left--;
        }
        current = Optional.of(wish);
        send();
        if (chance.percent(8)) {
            send();
        }
    }

    private void send() {
        if (current.isEmpty()) {
            return;
        }
        Wish wish = current.get();
        attempt++;
        trace.add(name + " sends " + wish);
        if (wish instanceof Batch batch) {
            send(batch, attempt, turn);
        } else {
            send((Call) wish, attempt, turn);
        }
        again(attempt, patienceNanos);
    }

    private void send(Call call, int number, int own) {
        long known = answers.sent(call);
        service.call(
                call,
                (reply, from) -> {
                    answers.isNew(call, reply, known);
                    answered(call, number, own, reply, from);
                },
                refusal -> {
                    answers.unavailable(call, refusal);
                    again(number, chance.nanos(BACKOFF_NANOS_MAX));
                });
    }

    private void send(Batch batch, int number, int own) {
        batch.parcels().forEach(parcel -> answers.sent(parcel.call()));
        service.send(batch, (part, from) -> told(part, number, own, from), refusal -> {
            batch.parcels().forEach(one -> answers.unavailable(one.call(), refusal));
            again(number, chance.nanos(BACKOFF_NANOS_MAX));
        });
    }

    private void answered(Call call, int number, int own, Reply reply, Up from) {
        trace.add(name + " hears " + reply.position() + " of " + call.endpoint());
        if (!answers.isFinal(call, reply, from)) {
            again(number, chance.nanos(BACKOFF_NANOS_MAX));
        } else if (own == turn && current.isPresent()) {
            wishes.answered(call, reply.answer());
            current = Optional.empty();
            think();
        }
    }

    /** Takes the results of a batch, and resends the transfers without a final result. */
    private void told(Map<Parcel, Told> part, int number, int own, Up from) {
        trace.add(name + " is told " + part.values());
        List<Parcel> settled = new ArrayList<>();
        part.forEach((parcel, told) -> {
            if (answers.isFinal(parcel, told, from)) {
                settled.add(parcel);
            }
        });
        if (settled.size() < part.size()) {
            again(number, chance.nanos(BACKOFF_NANOS_MAX));
        }
        if (own == turn && current.isPresent()) {
            Batch rest = ((Batch) current.get()).without(settled);
            current = rest.parcels().isEmpty() ? Optional.empty() : Optional.of(rest);
            if (current.isEmpty()) {
                think();
            }
        }
    }

    /** Sends again later, unless there was an answer or another attempt by then. */
    private void again(int number, long nanos) {
        scheduler.after(nanos, () -> {
            if (attempt == number) {
                send();
            }
        });
    }
}
