package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.LinkedStep;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/**
 * The compact form of a Saga's step. It names the account of its own partition by handle alone. The other account keeps
 * its id, so that a statement needs no second partition. Numbers without a width are varints.
 *
 * <pre>
 *   step u8 | handle u64 | posted (ZigZag) | held | incoming | previous | levels u8 | [skip links]
 *   here | other | previous step | transfer
 *   0 reserved   payee 16
 *   1 settled    payee 16 | rejection u8 | begun | its time u64 | verdict | time since begun, balance (ZigZag)
 *   2 credited   sequence of the demand | payer u64
 * </pre>
 *
 * @param step the event with an empty text as the id of its account
 */
@Message(value = SagaStepped.TYPE, format = 4)
public record SagaStepped(RunEvent<Wallets> step) implements WalletEvent, LinkedStep {
    static final int TYPE = 0x01D2;
    static final byte[] NO_ID = {};

    static final int RESERVED = 0;
    static final int SETTLED = 1;
    private static final int CREDITED = 2;

    @Override
    public int type() {
        return TYPE;
    }

    @Override
    public void write(Sink sink) {
        if (step instanceof DestinationStepped credit) {
            write(sink.u8(CREDITED), credit.account().orElseThrow(), credit.link(), credit.voucher());
            sink.varint(credit.answered()).u64(credit.payer());
            return;
        }
        SourceStepped debit = (SourceStepped) step;
        write(
                sink.u8(debit.isBeginning() ? RESERVED : SETTLED),
                debit.account().orElseThrow(),
                debit.link(),
                debit.voucher());
        sink.u128(debit.payee());
        if (!debit.isBeginning()) {
            Mark begun = debit.marks().get(0);
            Mark verdict = debit.verdict();
            sink.u8(debit.code()).varint(begun.sequence()).u64(begun.timeNanos());
            sink.varint(verdict.sequence())
                    .zigzag(verdict.timeNanos() - begun.timeNanos())
                    .zigzag(verdict.balance());
        }
    }

    private static void write(Sink sink, Posting account, Link link, Voucher voucher) {
        sink.u64(account.handle())
                .zigzag(account.posted())
                .varint(account.held())
                .varint(account.incoming());
        account.skips().write(sink.varint(account.previous()).u8(account.levels()), account.levels());
        sink.varint(link.here()).varint(link.other()).varint(link.previous());
        voucher.writeCompact(sink);
    }

    static SagaStepped read(Source source) {
        int step = source.u8();
        Optional<Posting> account = Optional.of(readAccount(source));
        Link link = new Link((int) source.varint(), (int) source.varint(), source.varint());
        Voucher voucher = Voucher.readCompact(source);
        if (step == CREDITED) {
            return new SagaStepped(
                    new DestinationStepped(Demand.CREDIT, 0, link, account, source.varint(), source.u64(), voucher));
        }
        Id128 payee = source.u128();
        int code = step == SETTLED ? source.u8() : 0;
        List<Mark> marks = step == SETTLED ? readMarks(source) : List.of();
        return new SagaStepped(new SourceStepped(
                SourceStepped.Kind.of(step), code, link, account.get().handle(), account, payee, voucher, marks));
    }

    private static Posting readAccount(Source source) {
        long handle = source.u64();
        long posted = source.zigzag();
        long held = source.varint();
        long incoming = source.varint();
        long previous = source.varint();
        int levels = source.u8();
        return new Posting(handle, posted, held, incoming, previous, levels, Skips.read(source, levels));
    }

    private static List<Mark> readMarks(Source source) {
        Mark begun = new Mark(source.varint(), source.u64(), 0);
        return List.of(begun, new Mark(source.varint(), begun.timeNanos() + source.zigzag(), source.zigzag()));
    }

    @Override
    public Event<Wallets> expanded(Wallets state) {
        if (step instanceof DestinationStepped credit) {
            return credit.withPayeeId(
                    state.idBytesOf(credit.account().orElseThrow().handle()));
        }
        SourceStepped debit = (SourceStepped) step;
        return debit.withPayerId(state.idBytesOf(debit.payer()));
    }

    /** Only the row of an open transfer and the rows of reversals need the id. */
    @Override
    public void evolve(Wallets state, Moment moment) {
        Voucher voucher = step instanceof SourceStepped debit ? debit.voucher() : ((DestinationStepped) step).voucher();
        (step.isBeginning() || voucher.hasNote() ? expanded(state) : step).evolve(state, moment);
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return expanded(state).answer(state, moment);
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        return expanded(state).cause(state);
    }

    @Override
    public Event<Wallets> asShown() {
        return step.asShown();
    }

    @Override
    public int shownType() {
        return step.shownType();
    }

    static int shownType(Source body) {
        int step = body.u8();
        return step == CREDITED ? Demand.CREDIT.shownType : SourceStepped.Kind.of(step).shownType;
    }

    @Override
    public long previous() {
        return step.previous();
    }
}
