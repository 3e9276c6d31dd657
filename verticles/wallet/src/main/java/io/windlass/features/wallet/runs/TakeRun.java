package io.windlass.features.wallet.runs;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.StagedSteps;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.OpenTransfer;
import io.windlass.features.wallet.saga.Sagas;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Decides the demands and the verdicts that another partition has sent; see {@link Demand}. */
@Message(value = 0x0150, format = Crossings.RUNS_FORMAT)
public record TakeRun(Run run) implements WalletCommand, RunCommand<Wallets> {
    /** A run of one step, which is the next one of the partition {@code sender}. */
    static TakeRun next(Wallets state, int sender, Mark step, Run.Body body) {
        long previous = state.crossings().runs().received(sender);
        return new TakeRun(new Run.Writer(sender, previous)
                .add(step.sequence(), step.timeNanos(), body)
                .finish());
    }

    @Override
    public void write(Sink sink) {
        run.write(sink);
    }

    @Override
    public OptionalInt chargedTenant() {
        return OptionalInt.empty();
    }

    @Override
    public TakeRun with(Run other) {
        return new TakeRun(other);
    }

    @Override
    public long received(Wallets state) {
        return state.crossings().runs().received(run.sender());
    }

    @Override
    public long prefetch(Wallets state, int[] group) {
        StagedSteps steps = state.steps();
        for (int i = 0; i < group.length; i++) {
            Id128 name = name(group[i]);
            if (isVerdict(group[i])) {
                steps.set(i, word(group[i], Demand.PAYER_AT), name.high(), name.low());
            } else {
                steps.setName(i, name.high(), name.low());
            }
        }
        steps.findHandles(group.length);
        return steps.load(group.length);
    }

    /** The transfer that a verdict names. A run has it first, since verdicts come in the order of their demands. */
    private Optional<OpenTransfer> open(Sagas sagas, Id128 source, int step) {
        Optional<OpenTransfer> first = sagas.runs().first(run.sender(), word(step, Demand.ANSWERED_AT));
        boolean isFirst = first.isPresent()
                && first.get().source().equals(source)
                && first.get().id().equals(name(step));
        return isFirst ? first : sagas.find(source, name(step));
    }

    @Override
    public Optional<Event<Wallets>> decideNext(Wallets state, int step, Moment moment) {
        Demand demand = Demand.of(u8(step, 0));
        Link link = Link.next(state, run.sender(), moment);
        return isVerdict(step) ? hear(state, step, demand, link) : Optional.of(obey(state, step, demand, link));
    }

    /** A confirm cannot fail: its try has checked everything, and keeps the account open. */
    private DestinationStepped obey(Wallets state, int step, Demand demand, Link link) {
        Voucher voucher = Voucher.of(run.bytes(), run.body(step) + Demand.TAIL_AT, run.end(step));
        long amount = voucher.amount();
        AccountView destination = state.credited();
        Optional<WalletRejection> no;
        if (!state.view(name(step), destination)) {
            Invariant.hold(demand != Demand.CONFIRM, "an account that has tried is missing");
            no = Optional.of(WalletRejection.DESTINATION_NOT_FOUND);
        } else {
            no = switch (demand) {
                case CREDIT -> Transfer.refusalToTake(destination, amount, voucher.currency());
                case TRY -> Transfer.refusalToExpect(destination, amount, voucher.currency());
                case CONFIRM -> Optional.empty();
            };
        }
        long posted = demand == Demand.TRY ? 0 : amount;
        long incoming = demand == Demand.CREDIT ? 0 : demand == Demand.TRY ? amount : -amount;
        return new DestinationStepped(
                demand,
                no.isEmpty() ? 0 : no.get().loggedCode(),
                link,
                no.isEmpty() ? Optional.of(Posting.of(state, destination, posted, 0, incoming)) : Optional.empty(),
                run.sequence(step),
                word(step, Demand.PAYER_AT),
                voucher);
    }

    /** Empty unless an open transfer waits for this very verdict. */
    private Optional<Event<Wallets>> hear(Wallets state, int step, Demand demand, Link link) {
        AccountView source = state.debited();
        Optional<OpenTransfer> found = state.view(word(step, Demand.PAYER_AT), source)
                ? open(Sagas.of(state), source.name(), step)
                : Optional.empty();
        if (found.isEmpty() || found.get().partition() != run.sender()) {
            return Optional.empty();
        }
        OpenTransfer open = found.get();
        Mark begun = new Mark(open.sequence(), open.timeNanos(), 0);
        Mark verdict = new Mark(run.sequence(step), run.timeNanos(step), word(step, Demand.BALANCE_AT));
        int code = u8(step, Demand.TAIL_AT);
        SourceStepped.Kind kind;
        List<Mark> marks;
        long awaited = open.sequence();
        if (demand == Demand.CONFIRM) {
            Optional<Decision> decision = RunTransfers.of(state).decision(open.sequence());
            if (decision.isEmpty()) {
                return Optional.empty();
            }
            kind = SourceStepped.Kind.FINISHED;
            marks = List.of(begun, decision.get().tried(), decision.get().decided(), verdict);
            awaited = decision.get().decided().sequence();
        } else if (demand == Demand.TRY && code == 0) {
            kind = SourceStepped.Kind.DECIDED;
            marks = List.of(verdict);
        } else {
            kind = demand == Demand.TRY ? SourceStepped.Kind.CANCELLED : SourceStepped.Kind.SETTLED;
            marks = List.of(begun, verdict);
        }
        return awaited == word(step, Demand.ANSWERED_AT)
                ? Optional.of(RunTransfers.next(state, open, kind, code, link, marks))
                : Optional.empty();
    }

    private boolean isVerdict(int step) {
        return (u8(step, 0) & Demand.VERDICT) != 0;
    }

    /** The payee of a demand, or the id of a verdict. */
    private Id128 name(int step) {
        return new Id128(word(step, Demand.NAME_AT), word(step, Demand.NAME_AT + Long.BYTES));
    }

    private int u8(int step, int at) {
        return LittleEndian.u8(run.bytes(), run.body(step) + at);
    }

    private long word(int step, int at) {
        return LittleEndian.u64(run.bytes(), run.body(step) + at);
    }

    static TakeRun read(Source source) {
        return new TakeRun(Run.read(source));
    }
}
