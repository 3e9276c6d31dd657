package io.windlass.features.wallet.index;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.holds.CaptureAcross;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldAcross;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.ledger.ArchivalCommand;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Transferred;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.features.wallet.tcc.GroupTransfer;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.AgeingLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the payments and holds of each reference, and the payments that the ids of the accounts do not lead to: one of
 * an unknown payer, and a capture for which no claim is left. It also lists the refusals of a payer whose prefix may
 * yet spread. Other payments cost nothing here.
 */
public final class PaymentIndex {
    private PaymentIndex() {}

    public static Id128 ofReference(int tenant, String reference) {
        return Hashes.sha256Of128(
                new Sink(0).text("reference").u32(tenant).text(reference).toBytes());
    }

    public static Id128 ofId(int tenant, Id128 id) {
        return Hashes.sha256Of128(new Sink(0).text("id").u32(tenant).u128(id).toBytes());
    }

    public static Id128 ofMissingPayer(Id128 name) {
        return Hashes.sha256Of128(new Sink(0).text("payer").u128(name).toBytes());
    }

    /** Adds the event that lists the payment of a command, if it needs one. */
    public static Outcome<Wallets> complete(
            Command<Wallets> command, Outcome<Wallets> outcome, Wallets state, Moment moment) {
        if (!(outcome instanceof Outcome.Logged<Wallets> logged)
                || logged.events().get(0) instanceof Transferred) {
            return outcome;
        }
        Command<Wallets> request = command instanceof CaptureAcross across ? across.capture() : command;
        if (request instanceof HoldCommand.CaptureHold capture) {
            Hold.Id hold = capture.target().key();
            IdClaim claim = new IdClaim(hold.account(), capture.id().value(), hold.scope(), moment.partition());
            return new Payment(
                            capture.target().tenant(),
                            claim.owner(),
                            claim.id(),
                            capture.note().reference().stream().toList())
                    .list(ClaimIds.ofCapture(claim, state).claims().isEmpty(), false, logged, state);
        }
        if ((request instanceof HoldAcross across ? across.hold() : request) instanceof PlaceHold hold) {
            Transfer order = hold.order();
            return new Payment(
                            order.tenant(),
                            order.from().name(),
                            order.id().value(),
                            order.note().reference().stream().toList())
                    .list(false, mayMove(order, state), logged, state);
        }
        return firstLeg(request)
                .map(leg -> new Payment(
                                leg.tenant(), leg.from().name(), leg.id().value(), references(command, leg))
                        .list(state.handleOf(leg.from().name()) == 0, mayMove(leg, state), logged, state))
                .orElse(outcome);
    }

    /** The reference of a payment, then those that its legs have inherited. */
    private static List<String> references(Command<Wallets> command, Transfer first) {
        if (first.note().reference().isEmpty()) {
            return List.of();
        }
        Stream<Note> legs = command instanceof HoldGroup group
                ? group.legs().stream().map(HoldLeg::note)
                : ((Spending) command).spent().stream().map(Transfer::note);
        return Stream.concat(first.note().reference().stream(), legs.flatMap(note -> note.ownReference().stream()))
                .distinct()
                .toList();
    }

    private static boolean mayMove(Transfer leg, Wallets state) {
        return state.handleOf(leg.from().name()) == 0
                && state.prefixes.maySpread(leg.tenant(), leg.from().text());
    }

    private static Optional<Transfer> firstLeg(Command<Wallets> command) {
        if (command instanceof NotedTransfer noted) {
            return Optional.of(noted.transfer());
        }
        if (command instanceof TransferAcross across) {
            return Optional.of(across.transfer());
        }
        if (command instanceof GroupTransfer group) {
            return Optional.of(group.first());
        }
        if (command instanceof HoldGroup group) {
            return Optional.of(group.first());
        }
        return command instanceof Transfer plain ? Optional.of(plain) : Optional.empty();
    }

    private record Payment(int tenant, Id128 scope, Id128 id, List<String> references) {
        Outcome<Wallets> list(boolean byId, boolean byPayer, Outcome.Logged<Wallets> logged, Wallets state) {
            List<Id128> names = new ArrayList<>();
            references.forEach(reference -> names.add(ofReference(tenant, reference)));
            if (byId) {
                names.add(ofId(tenant, id));
            }
            if (byPayer) {
                names.add(ofMissingPayer(scope));
            }
            if (names.isEmpty()
                    || state.lists().last(names.get(0)).filter(this::isAt).isPresent()) {
                return logged;
            }
            Outcome.Logged<Wallets> listed =
                    logged.preferablyWith(new ArchivalCommand.IndexPayment(names, scope, id).event(state));
            return references.isEmpty() ? listed : new Outcome.Logged<>(listed.events());
        }

        /** True when a replay decides the payment again, behind the event that has listed it. */
        private boolean isAt(AgeingLists.Entry entry) {
            return entry.bytes().u128().equals(scope) && entry.bytes().u128().equals(id);
        }
    }
}
