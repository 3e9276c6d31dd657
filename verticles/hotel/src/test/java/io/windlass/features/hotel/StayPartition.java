package io.windlass.features.hotel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.channel.ChannelState;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.channel.Mail;
import io.windlass.kernel.feature.ComputingFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.GenesisFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.contract.Aged;
import io.windlass.kernel.feature.contract.Coverage;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.SavedTables;
import io.windlass.kernel.table.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The wallet, payments and hotels on one set of tables, without log, disk or threads. */
final class StayPartition {
    private final List<Feature<?>> features;
    final List<Event<?>> log = new ArrayList<>();
    List<Hosted<?>> hosts;
    Tables tables;
    long nowNanos = 1_800_000_000_000_000_000L;

    /** The format in use. In format 3, only the hotel's requests log the events of that release. */
    int format = FormatFeature.NEWEST;

    private Aged aged;
    private int partition = 1;

    /** A feature with its two views of the tables. */
    final class Hosted<S> {
        final Feature<S> feature;
        final S committed;
        private final S decided;

        private Hosted(Feature<S> feature) {
            this.feature = feature;
            this.committed = feature.state(tables.committed());
            this.decided = feature.state(tables.decided());
        }

        /** Decides and commits a command; a duplicate gets the answer of its first event. */
        Answer submit(Command<S> command) {
            tables.ageing().decided().clear();
            command.touch(decided);
            command.touchBehind(decided);
            Outcome<S> outcome = aged.read(
                    tables.ageing().decided(),
                    () -> ComputingFeature.decide(feature, format, command, decided, moment(1)));
            if (outcome instanceof Outcome.Recalled<S> recalled) {
                return recall(command, recalled.sequence());
            }
            if (!(outcome instanceof Outcome.Logged<S> logged)) {
                return ((Outcome.Answered<S>) outcome).answer();
            }
            boolean isWritten = format >= 5
                    || logged.events().stream()
                            .noneMatch(event -> feature.events().stream()
                                    .anyMatch(type -> type.number() == event.type() && type.format() >= 5));
            List<Event<S>> events = isWritten ? logged.events() : logged.fallback();
            return events.isEmpty() ? new Unavailable(Unavailable.Reason.STARTING, "it needs format 5") : apply(events);
        }

        /** Applies and commits events; returns the answer of the last. */
        Answer apply(List<Event<S>> events) {
            Moment first = moment(1);
            for (Event<S> event : events) {
                log.add(event.foreign().orElse(event));
                event.evolve(decided, moment(0));
                Coverage.SUITE.applied(
                        event.foreign().isPresent() ? features.get(0) : feature, log.get(log.size() - 1));
            }

            int answering = new Outcome.Logged<>(events).answering();
            Answer answer = events.get(answering).answer(decided, first.after(answering));
            tables.seal();
            tables.commit();
            return answer;
        }

        @SuppressWarnings("unchecked")
        private Answer recall(Command<S> command, long sequence) {
            Event<S> first = ((Event<S>) log.get((int) sequence - 1)).withoutResults();
            Moment then = new Moment(partition, sequence, nowNanos);
            return read(rows -> ((IdempotentCommand<S>) command)
                    .mismatch(rows, first, then)
                    .orElseGet(() -> first.answer(rows, then)));
        }

        /** Reads the events that a question needs. */
        @SuppressWarnings("unchecked")
        Answer answer(Finding<S> finding) {
            if (finding instanceof Finding.Logged<S> logged) {
                Event<S> event = (Event<S>) log.get((int) logged.sequence() - 1);
                return answer(read(
                        rows -> logged.reader().read(rows, event, new Moment(partition, logged.sequence(), nowNanos))));
            }
            return ((Finding.Found<S>) finding).answer();
        }

        <T> T read(Function<S, T> reader) {
            return aged.read(tables.ageing().committed(), () -> feature.read(committed, () -> reader.apply(committed)));
        }

        private void begin() {
            GenesisFeature.genesisOf(feature, decided).forEach(this::submit);
        }

        private void divide(Fork fork) {
            assertTrue(SplittableFeature.divisionOf(feature).isDrained(committed, tables.committed()), feature.name());
            SplittableFeature.divisionOf(feature).apply(committed, tables.committed(), fork);
        }

        private void work() {
            read(rows -> OptionalParts.due(feature, rows, Deadlines.at(nowNanos)))
                    .forEach(this::submit);
        }

        private <R> void sendTo(Hosted<R> receiver) {
            if (((ChannelState) committed).channels().open() == 0) {
                return;
            }
            for (int old = 0; old < Lineage.generation(partition); old++) {
                for (int system : List.of(1, 6, 7)) {
                    int address = ChannelAddress.of(Lineage.in(old, partition), system);
                    Channels channels = ((ChannelState) committed).channels();
                    assertEquals(channels.confirmed(address), channels.sent(address), "mail to an ended partition");
                }
            }
            Mail.to(receiver.feature, committed).forEach(receiver::submit);
            Mail.taken(feature, committed, receiver.feature).forEach(this::submit);
        }
    }

    StayPartition(List<Feature<?>> features) {
        this.features = features;
        restore(new byte[0]);
        hosts.forEach(one -> one.begin());
    }

    byte[] backUp() {
        return SavedTables.save(tables);
    }

    void restore(byte[] backup) {
        tables = new Tables(
                Stream.concat(features.stream().flatMap(one -> one.tables().stream()), Stream.of(Forks.TABLE))
                        .toList());
        SavedTables.load(tables, backup);
        aged = new Aged(tables.ageing());
        hosts = features.stream().<Hosted<?>>map(one -> new Hosted<>(one)).toList();
    }

    /** Delivers messages until none is left. */
    void carry() {
        for (int before = -1; before < log.size(); ) {
            before = log.size();
            hosts.forEach(from -> hosts.forEach(to -> from.sendTo(to)));
        }
    }

    void pass(Duration time) {
        nowNanos += time.toNanos();
        hosts.forEach(one -> one.work());
        carry();
    }

    void raiseFormat() {
        format = FormatFeature.NEWEST;
        pass(Duration.ZERO);
    }

    Moment moment(int ahead) {
        return new Moment(partition, (long) log.size() + ahead, nowNanos);
    }

    /** A split whose heir gets all slots: every stored number of a partition is now that of an ancestor. */
    void split() {
        if (Lineage.generation(partition) < Lineage.GENERATIONS_MAX) {
            become(Lineage.in(Lineage.generation(partition) + 1, partition), 1);
        }
    }

    /** Goes on as a child in a group of {@code partitions}. */
    void become(int child, int partitions) {
        partition = child;
        Fork fork = Fork.of(child, partitions, log.size());
        new Forks(tables.committed()).add(fork);
        hosts.forEach(one -> one.divide(fork));
        tables.settled();
    }
}
