package io.windlass.features.queue.groups;

import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Acknowledges messages, unless a later poll has taken them.
 *
 * @param how a command without receipts
 */
@Message(value = 0x0833, format = 3)
public record AcknowledgeBound(Acknowledge how, List<BoundReceipt> receipts) implements FreeingCommand {
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return how.isFreeing(state, hasReserve);
    }

    @Override
    public Optional<Holder> holder(Topics state) {
        return how.holder(state);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        int tenant = how.group().tenant();
        return Logs.areElsewhere(state, tenant, receipts.stream().map(BoundReceipt::lane))
                ? Outcome.answered(SharedTable.STALE)
                : how.with(BoundReceipt.current(receipts, state, how.group())).decide(state, moment);
    }
}
