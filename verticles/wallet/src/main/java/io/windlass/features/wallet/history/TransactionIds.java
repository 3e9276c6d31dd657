package io.windlass.features.wallet.history;

import io.windlass.features.wallet.holds.CaptureEvent;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.HoldGroupEvent;
import io.windlass.features.wallet.holds.PartTried;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.ledger.NotedRefused;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferNoted;
import io.windlass.features.wallet.ledger.TransferRefused;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.CreditDecided;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.features.wallet.saga.ReserveRefused;
import io.windlass.features.wallet.tcc.BranchEnded;
import io.windlass.features.wallet.tcc.BranchTried;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.GroupWithdrawn;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;

/** Finds the transaction that an event belongs to. Reads no rows, so any thread may call it. */
final class TransactionIds {
    private TransactionIds() {}

    /** Empty for events of accounts, and for steps that neither move nor reserve money. */
    static Optional<CommandId> of(Event<Wallets> event) {
        if (event instanceof Transferred moved) {
            return Optional.of(moved.id());
        }
        if (event instanceof TransferRefused refused) {
            return Optional.of(refused.id());
        }
        return transfer(event)
                .map(Transfer::id)
                .or(() -> ofHold(event))
                .or(() -> shares(event).stream().findFirst().map(Share::id));
    }

    private static Optional<Transfer> transfer(Event<Wallets> event) {
        if (event instanceof TransferNoted noted) {
            return Optional.of(noted.cause().transfer());
        }
        if (event instanceof NotedRefused refused) {
            return Optional.of(refused.cause().transfer());
        }
        if (event instanceof TransferEnded ended) {
            return Optional.of(ended.transfer());
        }
        if (event instanceof ReserveRefused refused) {
            return Optional.of(refused.cause().transfer());
        }
        if (event instanceof CreditDecided credit) {
            return Optional.of(credit.cause().transfer());
        }
        if (event instanceof GroupWithdrawn withdrawn) {
            return Optional.of(withdrawn.open().group().first());
        }
        if (event instanceof GroupEvent group) {
            return Optional.of(group.group().first());
        }
        return event instanceof HoldEvent hold ? hold.placing().map(PlaceHold::order) : Optional.empty();
    }

    private static Optional<CommandId> ofHold(Event<Wallets> event) {
        if (event instanceof HoldEvent hold && hold.cause() instanceof HoldCommand command) {
            return Optional.of(command.id());
        }
        if (event instanceof CaptureEvent capture) {
            return Optional.of(capture.request().id());
        }
        if (event instanceof PartTried tried) {
            return Optional.of(tried.cause().part().groupId());
        }
        return event instanceof HoldGroupEvent group ? Optional.of(group.group().id()) : Optional.empty();
    }

    private static List<Share> shares(Event<Wallets> event) {
        if (event instanceof BranchTried tried) {
            return tried.cause().shares();
        }
        return event instanceof BranchEnded ended ? ended.shares() : Movement.shares(event);
    }
}
