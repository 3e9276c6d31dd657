package io.windlass.server;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.record.PartitionKey;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** A feature in a group that no other one lives in: values of gauges. */
record Readings(String group) implements Feature<Records<Readings.Gauge, Readings.Reading>> {
    private static final String PATH = "/v1/test/readings/{gauge}";
    private static final RecordTable<Gauge, Reading> ROWS = RecordTable.of("readings", Gauge.class, Reading.class);

    /** Names a gauge. */
    record Gauge(
            @Tenant int tenant,

            @PartitionKey @Property(value = "The gauge.", example = "boiler")
            String gauge) {}

    /** A gauge with its value. */
    record Reading(
            Gauge id,

            @Property(value = "What it shows.", example = "7", max = 1_000)
            int value) implements RecordDocument {}

    private sealed interface ReadingsCommand extends RecordCommand<Records<Gauge, Reading>> {}

    private sealed interface ReadingsEvent extends RecordEvent<Records<Gauge, Reading>> {}

    @Message(value = 0x7D01, format = 1)
    private record Take(Reading reading) implements ReadingsCommand {
        @Override
        public Outcome<Records<Gauge, Reading>> decide(Records<Gauge, Reading> state, Moment moment) {
            return Outcome.logged(new Taken(this));
        }
    }

    @Message(value = 0x7D81, format = 1)
    private record Taken(Take cause) implements ReadingsEvent {
        @Override
        public void evolve(Records<Gauge, Reading> state, Moment moment) {
            state.put(cause.reading);
        }

        @Override
        public Answer answer(Records<Gauge, Reading> state, Moment moment) {
            return Answer.done(cause.reading);
        }
    }

    private record Ask(Gauge id) implements Question<Records<Gauge, Reading>> {
        @Override
        public Finding<Records<Gauge, Reading>> ask(Records<Gauge, Reading> rows, Moment now) {
            return new Finding.Found<>(Answer.done(rows.find(id).orElseThrow()));
        }
    }

    @Override
    public String name() {
        return "readings";
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(ROWS);
    }

    @Override
    public Records<Gauge, Reading> state(TableSource source) {
        return ROWS.in(source);
    }

    @Override
    public List<MessageType<Command<Records<Gauge, Reading>>>> commands() {
        return MessageTypes.of(ReadingsCommand.class);
    }

    @Override
    public List<MessageType<Event<Records<Gauge, Reading>>>> events() {
        return MessageTypes.of(ReadingsEvent.class);
    }

    @Override
    public List<Endpoint<Records<Gauge, Reading>>> endpoints() {
        return List.of(
                RecordEndpoint.post(9_001, PATH, Endpoint.Scope.WRITE, "Takes a reading")
                        .submits(Take.class, Reading.class),
                RecordEndpoint.get(9_002, PATH, Endpoint.Scope.READ, "Shows a reading")
                        .asks(Ask.class, Reading.class));
    }
}
