package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.history.Transaction;
import io.windlass.features.wallet.history.TransferSearch;
import io.windlass.features.wallet.history.WantedPayment;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldClaim;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** Refuses a capture that a group of format 3 has made as a leg. No row records such a leg, so the log is read. */
record CaptureGuard(Hold.Id hold, Id128 id) implements RowLookup<Wallets, Boolean> {
    static Plan.Step<Wallets, Answer> submit(Request request, Verb.Intent<Wallets> intent, int partitions) {
        var capture = (HoldCommand.CaptureHold) intent.command();
        return Plan.read(
                        intent.route().deciding(),
                        new CaptureGuard(capture.target().key(), capture.id().value()))
                .then(mayRepeat -> mayRepeat ? compare(request, capture, partitions) : Plan.done(Plan.OK))
                .then(() -> Plan.submit(intent));
    }

    /** Whether the hold is partly captured, and the id is new to it but not to its payer. */
    @Override
    public Boolean read(Wallets state, Moment now) {
        return Holds.of(state)
                        .find(hold)
                        .or(() -> Holds.of(state).claimOf(hold).map(HoldClaim::hold))
                        .filter(open -> open.captured() > 0)
                        .isPresent()
                && state.lookUp(hold.account(), id) != 0
                && state.lookUp(hold.scope(), id) == 0;
    }

    private static Plan.Step<Wallets, Answer> compare(
            Request request, HoldCommand.CaptureHold capture, int partitions) {
        var wanted = new WantedPayment(
                request,
                capture.target().from(),
                capture.id(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(WantedPayment.TRANSFER));
        return new TransferSearch<Boolean>(
                        wanted,
                        new AnyTransfer(),
                        single -> Plan.done(Plan.OK),
                        Optional.of(group -> Plan.done(compare(group, capture))))
                .begin(partitions)
                .recover(why -> Plan.done(why.equals(WantedPayment.NOT_FOUND) ? Plan.OK : why));
    }

    private static Answer compare(Transaction group, HoldCommand.CaptureHold capture) {
        boolean repeats = group.hasMoved()
                && group.legs().stream()
                        .map(Transaction.Part::transfer)
                        .anyMatch(leg -> leg.from()
                                        .text()
                                        .equals(capture.target().from())
                                && leg.note().holdId().equals(capture.note().holdId()));
        return WalletDocuments.mismatch(
                        capture.instance(),
                        new Differences().compare(Transfer.OPERATION, repeats, false),
                        group.moment())
                .orElse(Plan.OK);
    }

    private record AnyTransfer() implements TransferSearch.Reader<Boolean> {
        @Override
        public Boolean read(TransferEvent event, Wallets state, Moment moment) {
            return true;
        }
    }
}
