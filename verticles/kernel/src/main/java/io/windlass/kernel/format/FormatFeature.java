package io.windlass.kernel.format;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** Tracks the log format, the {@link StagedChain} and the {@link SplitState} in every partition. */
public final class FormatFeature implements SplittableFeature<Formats> {
    /** The only instance; the class is stateless. */
    public static final FormatFeature ONLY = new FormatFeature();

    /** The newest format that this build reads. */
    public static final int NEWEST = 6;

    /** The oldest format that this build writes. Rules may use all of it without a check. */
    public static final int OLDEST_WRITTEN = 5;

    /** The answer to a command whose events some nodes may not be able to read yet. */
    public static final Unavailable TOO_NEW = new Unavailable(
            Unavailable.Reason.STARTING,
            "the nodes still write the format of the previous version: finish the"
                    + " upgrade with POST /v1/cluster/format");

    private FormatFeature() {}

    @Override
    public String name() {
        return "format";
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
        return List.of(
                Formats.ROWS,
                StagedChain.ChainProgress.ROWS,
                StagedChain.ChainPart.ROWS,
                SplitState.ROWS,
                Forks.TABLE,
                Forks.STARTS);
    }

    @Override
    public Formats state(TableSource source) {
        return new Formats(source);
    }

    @Override
    public List<MessageType<Command<Formats>>> commands() {
        return MessageTypes.of(
                RaiseFormat.class,
                StagedChain.StageChain.class,
                StagedChain.EndChain.class,
                SplitState.MarkSplit.class,
                SplitState.InspectSplit.class,
                SplitState.Divide.class,
                MarkFresh.class);
    }

    @Override
    public List<MessageType<Event<Formats>>> events() {
        return MessageTypes.of(
                FormatRaised.class,
                StagedChain.ChainStaged.class,
                StagedChain.ChainEnded.class,
                SplitState.SplitMarked.class,
                SplitState.Divided.class,
                MarkFresh.FreshMarked.class);
    }

    @Override
    public List<Endpoint<Formats>> endpoints() {
        return List.of();
    }

    @Override
    public Division<Formats> division() {
        return new Division<Formats>()
                .copied(Formats.ROWS, SplitState.ROWS, Forks.TABLE, Forks.STARTS)
                .drained(StagedChain.ChainProgress.ROWS, StagedChain.ChainPart.ROWS);
    }
}
