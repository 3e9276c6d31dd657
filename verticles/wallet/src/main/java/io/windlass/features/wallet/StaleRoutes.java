package io.windlass.features.wallet;

import io.windlass.features.wallet.holds.CaptureAcross;
import io.windlass.features.wallet.holds.HoldAcross;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.OrderRefund;
import io.windlass.features.wallet.orders.OrderTransfer;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.features.wallet.tcc.Leg;
import io.windlass.kernel.rule.Command;
import java.util.stream.Stream;

/** Finds the payments that an edge has routed before it knew a spread prefix. They would be refused for ever. */
record StaleRoutes(Prefixes prefixes, int here) {
    boolean has(Command<Wallets> command) {
        if (command instanceof TransferAcross across) {
            return has(across.transfer(), here, across.partition());
        }
        if (command instanceof HoldAcross across) {
            return has(across.hold().order(), here, across.partition());
        }
        if (command instanceof GroupTransfer group) {
            return group.legs().stream().anyMatch(leg -> has(leg.transfer(), leg.from(), leg.to()));
        }
        if (command instanceof HoldGroup group) {
            return group.legs().stream()
                    .flatMap(leg -> Stream.of(leg.from(), leg.to()))
                    .anyMatch(side -> has(group.tenant(), side.account(), side.partition()));
        }
        if (command instanceof CaptureAcross across) {
            HoldCommand.CaptureHold capture = across.capture();
            return has(capture) || has(capture.target().tenant(), capture.to(), across.receiver());
        }
        if (command instanceof HoldCommand step) {
            int tenant = step.target().tenant();
            return has(tenant, step.target().from(), here)
                    || (step instanceof HoldCommand.CaptureHold capture
                            && !capture.isAcross()
                            && has(tenant, capture.to(), here));
        }
        // A partition has routed an order.
        return command instanceof Spending local
                && !(command instanceof OrderTransfer || command instanceof OrderRefund)
                && local.spent().stream().anyMatch(leg -> has(leg, here, here));
    }

    private boolean has(Transfer transfer, int from, int to) {
        return has(transfer.tenant(), transfer.from().text(), from)
                || has(transfer.tenant(), transfer.to().text(), to);
    }

    private boolean has(int tenant, String accountId, int partition) {
        return prefixes.isMisrouted(tenant, accountId, partition == Leg.HERE ? here : partition);
    }
}
