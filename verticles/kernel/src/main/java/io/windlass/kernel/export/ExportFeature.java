package io.windlass.kernel.export;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** Tracks export positions in every partition whose features export events. */
public final class ExportFeature implements SplittableFeature<Exports> {
    /** The only instance; the class is stateless. */
    public static final ExportFeature ONLY = new ExportFeature();

    private ExportFeature() {}

    @Override
    public String name() {
        return "export";
    }

    /** Empty: this feature has no group of its own. */
    @Override
    public String group() {
        return "";
    }

    @Override
    public Priority priority() {
        return Priority.LEDGER;
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(Exports.ROWS);
    }

    @Override
    public Exports state(TableSource source) {
        return new Exports(source);
    }

    @Override
    public List<MessageType<Command<Exports>>> commands() {
        return MessageTypes.of(Advance.class);
    }

    @Override
    public List<MessageType<Event<Exports>>> events() {
        return MessageTypes.of(Advanced.class);
    }

    @Override
    public List<Endpoint<Exports>> endpoints() {
        return List.of();
    }

    /** A sink's position is the same point in the log of both children. */
    @Override
    public Division<Exports> division() {
        return new Division<Exports>().copied(Exports.ROWS).awaiting(Exports::isSettled);
    }
}
