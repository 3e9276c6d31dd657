package io.windlass.features.wallet.runs;

import static io.windlass.base.wire.LittleEndian.u64;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Reversals;
import io.windlass.features.wallet.ledger.StepEvent;
import io.windlass.features.wallet.ledger.StepEvent.StepAccount;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.OpenEntry;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.Run;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * A step of a Saga, and what it does to the rows. The stages reuse one for all steps, so that they allocate nothing.
 * Readers get the step as a {@link #record}.
 */
final class SagaStep extends CompactStep {
    /** Whether a reserved Saga joins an open run; else it gets a row of its own. */
    private boolean isQueued;

    /** Holds the amount of a transfer, which is followed by the name of its payee. */
    SagaStep reserve(Wallets state, AccountView source, Sink open, int partition, boolean joinsRun, Moment moment) {
        setOpen(open.array(), 0, open.length());
        set(RESERVED, state, source, partition, moment);
        held += voucher.amount();
        isQueued = joinsRun;
        return this;
    }

    /** Credits the amount of a demand. */
    SagaStep credit(Wallets state, AccountView destination, Run run, int step, Moment moment) {
        voucher.moveTo(run.bytes(), run.body(step) + Demand.TAIL_AT, run.end(step));
        set(CREDITED, state, destination, run.sender(), moment);
        posted += voucher.amount();
        cause = run.sequence(step);
        payer = u64(run.bytes(), run.body(step) + Demand.PAYER_AT);
        return this;
    }

    /** Takes a verdict: the held amount is gone, or free again. */
    SagaStep settle(Wallets state, AccountView source, OpenEntry open, Run run, int step, Moment moment) {
        setOpen(open.bytes(), open.start(), open.end());
        begun = open.sequence();
        begunNanos = open.timeNanos();
        code = LittleEndian.u8(run.bytes(), run.body(step) + Demand.TAIL_AT);
        cause = run.sequence(step);
        verdictNanos = run.timeNanos(step);
        payeeBalance = u64(run.bytes(), run.body(step) + Demand.BALANCE_AT);
        set(SETTLED, state, source, run.sender(), moment);
        held -= voucher.amount();
        posted -= code == 0 ? voucher.amount() : 0;

        return this;
    }

    private void setOpen(byte[] bytes, int from, int to) {
        voucher.moveTo(bytes, from, to - RunTransfers.NAME_BYTES);
        payeeHigh = u64(bytes, to - RunTransfers.NAME_BYTES);
        payeeLow = u64(bytes, to - Long.BYTES);
    }

    /** Becomes the next event of an account, and the next step with {@code partition}. */
    private void set(int newKind, Wallets state, AccountView before, int partition, Moment moment) {
        kind = newKind;
        isQueued = false;
        handle = before.handle();
        posted = before.posted();
        held = before.held();
        incoming = before.incoming();
        previousEvent = before.lastSequence();
        levels = Skips.levels(before.version() + 1);
        if (levels > 0) {
            skips = state.skipsOf(handle, levels);
        }
        here = moment.partition();
        other = partition;
        previousStep = state.crossings().runs().sent(partition);
    }

    private void set(int newKind, Posting account, Link link) {
        kind = newKind;
        handle = account.handle();
        posted = account.posted();
        held = account.held();
        incoming = account.incoming();
        previousEvent = account.previous();
        levels = account.levels();
        skips = account.skips();
        here = link.here();
        other = link.other();
        previousStep = link.previous();
    }

    @Override
    public void stage(Wallets state, StepAccount own, Moment moment) {
        state.crossings().runs().stage(this, other, cause, moment);
        own.post(posted, held, incoming, moment.sequence());
        if (kind == RESERVED) {
            RunTransfers.of(state).begin(own, voucher, payee(), other, isQueued, moment);
        } else if (hasSucceeded()) {
            long owed = kind == SETTLED ? voucher.amount() : -voucher.amount();
            state.crossings().stage(other, voucher.tenant(), voucher.currency(), owed, moment);
            if (voucher.isDated()) {
                state.checkpoints().dated().keep(moment.sequence());
            }
        }
        if (voucher.isReversal()) {
            reverse(state.reversals(), voucher.with(own, kind != CREDITED).transfer(), moment);
        }
        if (kind == SETTLED) {
            RunTransfers.of(state).end(own, voucher, payee(), other, begun, code, moment);
        }
    }

    private void reverse(Reversals reversals, Transfer transfer, Moment moment) {
        if (kind == RESERVED) {
            reversals.give(transfer, moment);
        } else if (kind == CREDITED) {
            reversals.take(transfer, moment);
        } else if (code != 0) {
            reversals.keep(transfer, moment);
        }
    }

    private Id128 payee() {
        return new Id128(payeeHigh, payeeLow);
    }

    /** The id of its transfer. */
    Id128 id() {
        return voucher.id();
    }

    @Override
    public int type() {
        return isQueued ? SagaQueued.TYPE : SagaStepped.TYPE;
    }

    @Override
    public int shownType() {
        return shownType(kind);
    }

    /** The same for the first byte of an event. */
    static int shownType(int kind) {
        return kind == CREDITED ? Demand.CREDIT.shownType : SourceStepped.Kind.of(kind).shownType;
    }

    /** Reads an event that stays in {@code frame}, all of which {@code body} reads. */
    void read(int type, Source body, byte[] frame) {
        readFields(body);
        voucher.show(frame);
        isQueued = type == SagaQueued.TYPE;
    }

    static SagaStep read(Source body) {
        SagaStep step = new SagaStep();
        step.readFields(body);
        step.voucher.copyFrom(body);
        return step;
    }

    /** The step of a {@link #record}. */
    static SagaStep of(RunEvent<Wallets> event, boolean isQueued) {
        SagaStep step = new SagaStep();
        if (event instanceof DestinationStepped credit) {
            step.voucher.moveTo(credit.voucher());
            step.set(CREDITED, credit.account().orElseThrow(), credit.link());
            step.cause = credit.answered();
            step.payer = credit.payer();
        } else {
            step.take((SourceStepped) event);
        }
        step.isQueued = isQueued;
        return step;
    }

    private void take(SourceStepped debit) {
        voucher.moveTo(debit.voucher());
        set(debit.isBeginning() ? RESERVED : SETTLED, debit.account().orElseThrow(), debit.link());
        payeeHigh = debit.payee().high();
        payeeLow = debit.payee().low();
        if (kind == SETTLED) {
            begun = debit.begun();
            begunNanos = debit.marks().get(0).timeNanos();
            code = debit.code();
            cause = debit.verdict().sequence();
            verdictNanos = debit.verdict().timeNanos();
            payeeBalance = debit.verdict().balance();
        }
    }

    /** The step as format 3 logs it. One that was read lacks the id of its account. */
    StepEvent record() {
        Optional<Posting> account =
                Optional.of(new Posting(handle, posted, held, incoming, previousEvent, levels, skips.named(levels)));
        Link link = new Link(here, other, previousStep);
        if (kind == CREDITED) {
            return new DestinationStepped(Demand.CREDIT, 0, link, account, cause, payer, voucher.copy());
        }
        List<Mark> marks = kind == SETTLED
                ? List.of(new Mark(begun, begunNanos, 0), new Mark(cause, verdictNanos, payeeBalance))
                : List.of();
        return new SourceStepped(
                SourceStepped.Kind.of(kind),
                kind == SETTLED ? code : 0,
                link,
                handle,
                account,
                payee(),
                voucher.copy(),
                marks);
    }

    @Override
    public void writeStep(Sink sink) {
        if (kind == RESERVED) {
            Demand.CREDIT.write(sink, handle, payee(), voucher);
        } else {
            Demand.CREDIT.writeVerdict(sink, payer, voucher.id(), 0, cause, posted);
        }
    }

    @Override
    public long handle() {
        return handle;
    }

    @Override
    public boolean isQueued() {
        return isQueued;
    }

    int here() {
        return here;
    }

    @Override
    public int receiver() {
        return kind == SETTLED ? 0 : other;
    }

    @Override
    public long previous() {
        return previousStep;
    }

    @Override
    public boolean isBeginning() {
        return kind == RESERVED;
    }

    @Override
    public long begun() {
        return kind == SETTLED ? begun : 0;
    }

    @Override
    public boolean hasSucceeded() {
        return kind != SETTLED || code == 0;
    }

    @Override
    public long firstResult() {
        return posted;
    }

    @Override
    public long secondResult() {
        return payeeBalance;
    }

    @Override
    public Event<Wallets> expanded(Wallets state) {
        return new SagaStepped(record()).expanded(state);
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return expanded(state).answer(state, moment);
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        return expanded(state).cause(state);
    }
}
