package io.windlass.server.simulation.harness;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A test feature that adds and removes rows and texts. It has no clients: the leader submits a few
 * rounds at a time, up to a fixed number.
 */
public final class Guests
        implements ScheduledFeature<GuestBook>, SplittableFeature<GuestBook>, SharingFeature<GuestBook> {
    public static final int STIRRED = 0xFF02;
    private static final int STIR = 0xFF01;
    private static final int AT_ONCE = 5;
    private static final long PERIOD_NANOS = 60 * Scheduler.MILLI;

    private final int rounds;

    /** Creates the feature with this many rounds; it has no rows if that is 0. */
    Guests(int rounds) {
        this.rounds = rounds;
    }

    /** Submits rounds while a replica leads. */
    void begin(Life life, Loop loop) {
        if (rounds > 0) {
            loop.schedule(() -> stir(life, loop), PERIOD_NANOS);
        }
    }

    private void stir(Life life, Loop loop) {
        if (life.leads() && life.isReady()) {
            due(life.partition().committed(this), Deadlines.at(0))
                    .forEach(round -> life.partition().submit(this, round, reply -> {}));
            life.partition().tick();
        }
        begin(life, loop);
    }

    @Override
    public List<Command<GuestBook>> due(GuestBook committed, Deadlines deadlines) {
        long next = committed.rounds() + 1;
        long last = Math.min(rounds, next + AT_ONCE - 1);
        return LongStream.rangeClosed(next, last)
                .<Command<GuestBook>>mapToObj(Stir::new)
                .toList();
    }

    /** Called after every frame. */
    @Override
    public long sharedNumber(GuestBook committed) {
        committed.check();
        return 0;
    }

    @Override
    public SharedTable shared(GuestBook committed) {
        return NOTHING_SHARED;
    }

    private record Stir(long round) implements Command<GuestBook> {
        @Override
        public int type() {
            return STIR;
        }

        @Override
        public void write(Sink sink) {
            sink.u64(round);
        }

        @Override
        public Outcome<GuestBook> decide(GuestBook state, Moment moment) {
            return round == state.rounds() + 1
                    ? Outcome.logged(new Stirred(round))
                    : Outcome.answered(Answer.done(out -> {}));
        }
    }

    private record Stirred(long round) implements Event<GuestBook> {
        @Override
        public int type() {
            return STIRRED;
        }

        @Override
        public void write(Sink sink) {
            sink.u64(round);
        }

        @Override
        public void evolve(GuestBook state, Moment moment) {
            state.stir(round);
        }

        @Override
        public Answer answer(GuestBook state, Moment moment) {
            return Answer.done(out -> {});
        }

        @Override
        public Command<GuestBook> cause(GuestBook state) {
            return new Stir(round);
        }
    }

    @Override
    public String name() {
        return "guests";
    }

    @Override
    public String group() {
        return "money";
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(GuestBook.Guest.ROWS, GuestBook.Visit.ROWS);
    }

    @Override
    public Division<GuestBook> division() {
        return new Division<GuestBook>().copied(GuestBook.Guest.ROWS, GuestBook.Visit.ROWS);
    }

    @Override
    public GuestBook state(TableSource source) {
        return new GuestBook(source);
    }

    @Override
    public List<MessageType<Command<GuestBook>>> commands() {
        return List.of(new MessageType<>(STIR, 1, 1, "Stir", source -> new Stir(source.u64())));
    }

    @Override
    public List<MessageType<Event<GuestBook>>> events() {
        return List.of(new MessageType<>(STIRRED, 1, 1, "Stirred", source -> new Stirred(source.u64())));
    }

    @Override
    public List<Endpoint<GuestBook>> endpoints() {
        return List.of();
    }
}
