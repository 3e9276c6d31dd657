package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldDocument;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.HoldLookup;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.orders.OwnerCheck;
import io.windlass.features.wallet.orders.OwnerCheck.Use;
import io.windlass.features.wallet.orders.ReservedPrefixes;
import io.windlass.features.wallet.packed.TransferPacking;
import io.windlass.features.wallet.standing.TransferOwner;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.CommandId;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Puts an {@link OwnerCheck} before each route that names accounts, and keeps the reserved prefixes from spreading. */
record OwnerGuards(ReservedPrefixes prefixes) {
    private static final int OPENING = 101;
    private static final int CAPTURE = 133;
    private static final int VOID = 134;

    /** A reversal finds its accounts later, and checks them itself. */
    Endpoint<Wallets> guard(Endpoint<Wallets> endpoint) {
        Verb<Wallets> verb = endpoint.verb();
        if (verb instanceof Verb.Batch<Wallets> batch) {
            verb = new Verb.Batch<>(
                    batch.member(),
                    batch.item(),
                    guard(batch.item(), batch.submit()),
                    Optional.of((around, texts, outcomes) -> new TransferPacking(around, texts, outcomes, prefixes)),
                    batch.singles());
        } else if (verb instanceof Verb.Submit<Wallets> submit && endpoint.number() == OPENING) {
            verb = new Verb.Submit<>(submit.result(), submit.successes(), request -> open(request, submit));
        } else if (verb instanceof Verb.Submit<Wallets> submit && endpoint.id().isPresent()) {
            verb = guard(endpoint, submit);
        } else if (verb instanceof Verb.Run<Wallets> run && endpoint.fields().contains(GroupEndpoint.LEGS)) {
            verb = new Verb.Run<>(
                    run.result(),
                    run.successes(),
                    request -> run.reader().read(request).then(plan -> Read.good(behind(ofGroup(request), plan))));
        }
        return endpoint.with(endpoint.fields(), endpoint.id(), verb);
    }

    private Read<Verb.Intent<Wallets>> open(Request request, Verb.Submit<Wallets> submit) {
        String accountId = request.get(WalletFields.ACCOUNT_ID);
        return submit.reader()
                .read(request)
                .then(intent -> prefixes.all().stream()
                        .filter(prefix -> accountId.startsWith(prefix)
                                && !request.find(WalletFields.AFFINITY).orElse(true))
                        .findFirst()
                        .<Read<Verb.Intent<Wallets>>>map(prefix -> new Read.Bad<>(Prefixes.refusal(
                                "the server opens accounts that begin with " + prefix + " with affinity")))
                        .orElse(Read.good(prefixes.companion()
                                .apply(accountId)
                                .filter(any -> request.writes(TransferOwner.FORMAT))
                                .map(companion -> intent.guardedBy(Optional.of(behind(
                                        intent.guard(), OwnerCheck.ofOpening(request.tenant(), accountId, companion)))))
                                .orElse(intent))));
    }

    private Verb.Submit<Wallets> guard(Endpoint<Wallets> endpoint, Verb.Submit<Wallets> submit) {
        Optional<Field<?>> from = field(endpoint, WalletFields.FROM);
        Optional<Field<?>> to = field(endpoint, WalletFields.TO);
        return new Verb.Submit<>(submit.result(), submit.successes(), request -> {
            Read<Verb.Intent<Wallets>> read = submit.reader().read(request);
            String payer = text(request, from);
            String payee = text(request, to);
            return prefixes.mayOwn(payer) || prefixes.mayOwn(payee) || endpoint.number() == CAPTURE
                    ? read.then(intent -> Read.good(intent.guardedBy(ofSingle(endpoint, request, payer, payee))))
                    : read;
        });
    }

    private Optional<Plan<Wallets>> ofSingle(Endpoint<Wallets> endpoint, Request request, String from, String to) {
        CommandId id = CommandId.of(request.get(endpoint.id().orElseThrow()));
        List<Use> uses = new ArrayList<>(List.of(Use.credit(to, Optional.empty())));
        Id128 scope = Wallets.name(request.tenant(), from);
        List<HoldCommand.Target> captured = new ArrayList<>();
        if (endpoint.number() == VOID || endpoint.number() == CAPTURE) {
            CommandId hold = CommandId.of(request.get(WalletFields.HOLD_ID));
            HoldCommand.Target target = new HoldCommand.Target(request.tenant(), from, hold);
            scope = target.key().scope();
            if (endpoint.number() == CAPTURE) {
                captured.add(target);
            }
            if (endpoint.number() == VOID || request.find(WalletFields.FINAL).orElse(false)) {
                uses.add(Use.release(from, hold));
            } else {
                uses.add(Use.capture(from, hold));
            }
        }
        if (endpoint.number() != VOID) {
            uses.add(Use.debit(from, id));
        }
        return check(request, scope, id, uses, captured);
    }

    private Optional<Plan<Wallets>> ofGroup(Request request) {
        CommandId id = CommandId.of(request.get(WalletFields.GROUP_ID));
        List<LegsType.Wanted> legs = request.get(GroupEndpoint.LEGS);
        List<Use> uses = new ArrayList<>();
        for (LegsType.Wanted leg : legs) {
            String from = leg.text(WalletFields.FROM);
            uses.add(Use.credit(leg.text(WalletFields.TO), Optional.empty()));
            if (leg.op() == HoldLeg.Op.VOID || (leg.op() == HoldLeg.Op.CAPTURE && leg.isFinal())) {
                uses.add(Use.release(from, CommandId.of(leg.text(WalletFields.LEG_HOLD))));
            } else if (leg.op() == HoldLeg.Op.CAPTURE) {
                uses.add(Use.capture(from, CommandId.of(leg.text(WalletFields.LEG_HOLD))));
            }
            if (leg.op() != HoldLeg.Op.VOID) {
                uses.add(Use.debit(
                        from, leg.op() == HoldLeg.Op.HOLD ? CommandId.of(leg.text(WalletFields.LEG_HOLD)) : id));
            }
        }
        List<HoldCommand.Target> captured = legs.stream()
                .filter(leg -> leg.op() == HoldLeg.Op.CAPTURE)
                .map(leg -> new HoldCommand.Target(
                        request.tenant(), leg.text(WalletFields.FROM), CommandId.of(leg.text(WalletFields.LEG_HOLD))))
                .toList();
        return check(request, Wallets.name(request.tenant(), legs.get(0).text(WalletFields.FROM)), id, uses, captured);
    }

    private Optional<Plan<Wallets>> check(
            Request request, Id128 scope, CommandId id, List<Use> all, List<HoldCommand.Target> captured) {
        List<Use> uses = all.stream()
                .filter(use -> prefixes.mayOwn(use.accountId()))
                .distinct()
                .toList();
        Optional<Plan<Wallets>> named =
                uses.isEmpty() ? Optional.empty() : Optional.of(new OwnerCheck(request.principal(), scope, id, uses));
        if (captured.isEmpty() || prefixes.owned().isEmpty() || !request.writes(TransferOwner.FORMAT)) {
            return named;
        }
        return Optional.of(behind(
                named,
                partitions -> HoldLookup.read(Catalog.of(request), captured)
                        .then(holds -> Plan.each(
                                holds,
                                hold -> checkCapture(request, scope, id, hold).begin(partitions)))
                        .map(checked -> Plan.OK)));
    }

    /** A capture is a transfer to the receiver of its hold, and as old as that hold. */
    private Plan<Wallets> checkCapture(Request request, Id128 scope, CommandId id, HoldDocument shown) {
        Hold.Terms terms = shown.hold().terms();
        if (shown.status() != Hold.Status.HELD || !(prefixes.mayOwn(terms.from()) || prefixes.mayOwn(terms.to()))) {
            return partitions -> Plan.done(Plan.OK);
        }
        List<Use> uses = List.of(Use.credit(terms.to(), Optional.empty()), Use.debit(terms.from(), id));
        return partitions -> Plan.read(
                        Catalog.of(request).route(request.tenant(), terms.from()),
                        new FindHoldTime(shown.hold().id()))
                .then(nanos -> new OwnerCheck(request.principal(), scope, id, uses, nanos).begin(partitions));
    }

    private record FindHoldTime(Hold.Id hold) implements Lookup<Wallets, Long> {
        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Long> found) {
            long sequence = committed.lookUp(hold.account(), hold.hold());
            return sequence == 0
                    ? Lookup.done(found, now.timeNanos())
                    : new Finding.Logged<>(sequence, (state, event, moment) -> Lookup.done(found, moment.timeNanos()));
        }
    }

    private static Plan<Wallets> behind(Optional<Plan<Wallets>> guard, Plan<Wallets> plan) {
        return guard.isEmpty()
                ? plan
                : partitions -> guard.get().begin(partitions).then(() -> plan.begin(partitions));
    }

    private static Optional<Field<?>> field(Endpoint<Wallets> endpoint, Field<String> like) {
        return endpoint.fields().stream()
                .filter(field -> field.name().equals(like.name()))
                .findFirst();
    }

    private static String text(Request request, Optional<Field<?>> field) {
        return field.isEmpty()
                ? ""
                : request.find(field.get()).map(String.class::cast).orElse("");
    }
}
