package io.windlass.features.wallet.runs;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.StepEvent;
import io.windlass.features.wallet.ledger.StepEvent.StepAccount;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.Begun;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The payer's partition has taken a step of a transfer to another partition.
 *
 * <pre>
 *   kind u8 | rejection u8, 0 for none | link | account, or its handle u64 if it is untouched
 *   payee 16 | transfer | marks
 * </pre>
 *
 * @param code the log code of the destination's refusal; 0 if there is none
 * @param payer the handle of the source account
 * @param account the source account after the event; empty in {@link Kind#FINISHED}
 * @param payee the name hash of the destination account
 * @param marks the earlier steps that the kind lists; the last one is the verdict that it takes
 */
@Message(value = SourceStepped.TYPE, format = Crossings.RUNS_FORMAT)
public record SourceStepped(
        Kind kind,
        int code,
        Link link,
        long payer,
        Optional<Posting> account,
        Id128 payee,
        Voucher voucher,
        List<Mark> marks)
        implements StepEvent {
    public static final int TYPE = 0x01D0;

    /** The steps. The codes are part of the stored layout. */
    public enum Kind {
        /** Saga: the amount is held. */
        RESERVED(0, 0, 0x018A),
        /** Saga: the amount is gone, or free again. Marks: the beginning, the verdict. */
        SETTLED(1, 2, 0x018D),
        /** TC/C: the amount is held. */
        TRIED(2, 0, 0x01A2),
        /** TC/C: the amount is gone. Marks: the verdict. */
        DECIDED(3, 1, 0x01A3),
        /** TC/C: the amount is free again. Marks: the beginning, the verdict. */
        CANCELLED(4, 2, 0x01A4),
        /**
         * TC/C: the amount has arrived. Marks: the beginning, the try, the decision, the verdict.
         */
        FINISHED(5, 4, 0x01A4);

        private static final Kind[] ALL = values();

        private final int code;
        private final int marks;

        /** The number of the event that readers get. */
        final int shownType;

        Kind(int code, int marks, int shownType) {
            this.code = code;
            this.marks = marks;
            this.shownType = shownType;
        }

        static Kind of(int code) {
            return ALL[code];
        }
    }

    @Override
    public int type() {
        return TYPE;
    }

    @Override
    public void write(Sink sink) {
        sink.u8(kind.code).u8(code);
        link.write(sink);
        if (account.isPresent()) {
            account.get().write(sink);
        } else {
            sink.u64(payer);
        }
        sink.u128(payee);
        voucher.write(sink);
        for (int i = 0; i < marks.size(); i++) {
            marks.get(i).write(sink);
        }
    }

    @Override
    public long handle() {
        return payer;
    }

    @Override
    public void stage(Wallets state, StepAccount source, Moment moment) {
        if (isOfSaga()) {
            SagaStep.of(this, /* isQueued= */ false).stage(state, source, moment);
            return;
        }
        state.crossings()
                .runs()
                .stage(this, link.other(), isBeginning() ? 0 : verdict().sequence(), moment);
        account.ifPresent(after -> source.post(after.posted(), after.held(), after.incoming(), moment.sequence()));
        RunTransfers open = RunTransfers.of(state);
        if (kind == Kind.TRIED) {
            open.begin(source, voucher, payee, link.other(), /* isQueued= */ false, moment);
            if (voucher.isReversal()) {
                state.reversals().give(voucher.transfer(), moment);
            }
        } else if (kind == Kind.DECIDED) {
            Transfer transfer = voucher.transfer();
            Share.given(0, transfer, link.other()).book(state, link.other(), voucher.tenant(), moment);
            state.checkpoints().keepDate(transfer.note(), moment);
            open.decide(source.name(), this, moment);
        } else {
            if (kind == Kind.FINISHED) {
                open.forgetDecision(begun());
            } else if (voucher.isReversal()) {
                state.reversals().keep(voucher.transfer(), moment);
            }
            open.end(source, voucher, payee, link.other(), begun(), code, moment);
        }
    }

    private boolean isOfSaga() {
        return kind == Kind.RESERVED || kind == Kind.SETTLED;
    }

    @Override
    public int receiver() {
        return isBeginning() || kind == Kind.DECIDED ? link.other() : 0;
    }

    @Override
    public long previous() {
        return link.previous();
    }

    @Override
    public void writeStep(Sink sink) {
        demand().write(sink, payer, payee, voucher);
    }

    private Demand demand() {
        return switch (kind) {
            case RESERVED -> Demand.CREDIT;
            case TRIED -> Demand.TRY;
            case DECIDED -> Demand.CONFIRM;
            default -> throw new Invariant("the last step of a transfer demands nothing");
        };
    }

    @Override
    public boolean isBeginning() {
        return kind == Kind.RESERVED || kind == Kind.TRIED;
    }

    @Override
    public long begun() {
        return receiver() == 0 ? marks.get(0).sequence() : 0;
    }

    @Override
    public boolean hasSucceeded() {
        return code == 0;
    }

    @Override
    public long firstResult() {
        return fromBalance();
    }

    @Override
    public long secondResult() {
        return verdict().balance();
    }

    @Override
    public Key outcomeKey(Wallets state) {
        return Key.of(state.nameOf(payer), voucher.id());
    }

    /** The posted balance of the source account, once the transfer has succeeded. */
    public long fromBalance() {
        return kind == Kind.FINISHED
                ? marks.get(2).balance()
                : account.orElseThrow().posted();
    }

    /** The destination's answer, which this event takes; a beginning has none. */
    public Mark verdict() {
        return marks.get(marks.size() - 1);
    }

    @Override
    public Event<Wallets> compact() {
        return isOfSaga() ? new SagaStepped(with(voucher.without(/* isPayer= */ true))) : this;
    }

    SourceStepped with(Voucher other) {
        return new SourceStepped(kind, code, link, payer, account, payee, other, marks);
    }

    @Override
    public Event<Wallets> asShown() {
        return ReleasedEvents.of(this);
    }

    @Override
    public int shownType() {
        return kind.shownType;
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return isBeginning()
                ? new Answer.Accepted(Answer.Success.PENDING, new Begun(voucher.commandId(), moment))
                : asShown().answer(state, moment);
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        if (isBeginning()) {
            return asShown().cause(state);
        }
        Demand answered = kind == Kind.SETTLED ? Demand.CREDIT : kind == Kind.FINISHED ? Demand.CONFIRM : Demand.TRY;
        long sequence = kind == Kind.DECIDED
                ? state.begun(state.nameOf(payer), voucher.id())
                : marks.get(marks.size() - 2).sequence();
        return TakeRun.next(
                state,
                link.other(),
                verdict(),
                sink -> answered.writeVerdict(
                        sink, payer, voucher.id(), code, sequence, verdict().balance()));
    }

    static SourceStepped read(Source source) {
        Kind kind = Kind.of(source.u8());
        int code = source.u8();
        Link link = Link.read(source);
        Optional<Posting> account = kind == Kind.FINISHED ? Optional.empty() : Optional.of(Posting.read(source));
        long payer = account.isPresent() ? account.get().handle() : source.u64();
        Id128 payee = source.u128();
        Voucher voucher = Voucher.read(source);
        Mark[] marks = new Mark[kind.marks];
        Arrays.setAll(marks, index -> Mark.read(source));
        return new SourceStepped(kind, code, link, payer, account, payee, voucher, List.of(marks));
    }
}
