package io.windlass.features.wallet.runs;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.StagedSteps;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.OpenRuns;
import io.windlass.kernel.feature.EncodedEvents;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import java.util.Arrays;

/**
 * Applies the steps of the Sagas of batches on a follower and in a replay, in stages and without making their records.
 * It leaves refusals and reversals to {@link SagaStepped}.
 */
public final class SagaReplay {
    private static final int VERSION = 1;
    private static final int OTHER = -1;

    private final Wallets state;
    private final OpenRuns runs;
    private final StagedSteps stages;
    private final Sink opened = new Sink(0);
    private final EncodedStep[] steps = new EncodedStep[EncodedEvents.CAPACITY];

    /** The place of each event among the steps, or {@link #OTHER}. */
    private final int[] places = new int[steps.length];

    /** The fields of a {@link SagaQueued} or {@link SagaStepped} that change rows. Ids and bytes are offsets. */
    private static final class EncodedStep {
        private int kind;
        private long handle;
        private long posted;
        private long held;
        private long incoming;
        private int here;
        private int other;
        private int transferAt;
        private int idEnd;
        private int textsAt;
        private int textsEnd;
        private int payeeAt;
        private int tenant;
        private int currency;
        private long amount;
        private long begun;

        /** The sequence of the other partition's step. */
        private long received;

        private void readHead(Source body) {
            kind = body.u8();
            handle = body.u64();
            posted = body.zigzag();
            held = body.varint();
            incoming = body.varint();
            body.varint();
            body.skip(body.u8() * Long.BYTES);
            here = (int) body.varint();
            other = (int) body.varint();
            body.varint();
        }

        /** False if the event has to be decoded. */
        boolean read(int type, Source body, byte[] frame) {
            readHead(body);
            transferAt = body.skip((int) body.varint());
            idEnd = body.position();
            textsAt = body.skip((int) body.varint());
            textsEnd = body.position();
            if ((kind == SagaStepped.RESERVED && type != SagaQueued.TYPE)
                    || Voucher.isReversal(frame, transferAt, textsAt)) {
                return false;
            }
            tenant = (int) body.varint();
            currency = (int) body.varint();
            amount = body.varint();
            payeeAt = body.position();
            if (kind == SagaStepped.RESERVED) {
                return true;
            }
            int rejection = 0;
            if (kind == SagaStepped.SETTLED) {
                body.skip(RunTransfers.NAME_BYTES);
                rejection = body.u8();
                begun = body.varint();
                body.skip(Long.BYTES);
            }
            received = body.varint();
            return rejection == 0;
        }
    }

    SagaReplay(Wallets state, OpenRuns runs) {
        this.state = state;
        this.runs = runs;
        this.stages = state.steps();
        Arrays.setAll(steps, any -> new EncodedStep());
    }

    /** Reads the steps among the events, and prefetches their rows. The result has no meaning. */
    public long load(EncodedEvents events) {
        Source body = new Source(events.bytes());
        int count = 0;
        for (int event = 0; event < events.count(); event++) {
            places[event] = read(events, event, body, count) ? count++ : OTHER;
        }
        return stages.load(count);
    }

    private boolean read(EncodedEvents events, int event, Source body, int i) {
        int type = events.type(event);
        if ((type != SagaQueued.TYPE && type != SagaStepped.TYPE) || events.version(event) != VERSION) {
            return false;
        }
        EncodedStep step = steps[i];
        body.position(events.body(event));
        boolean isRead = step.read(type, body, events.bytes());
        Id128 id = pair(events.bytes(), step.transferAt + Voucher.ID_AT);
        boolean addsId = step.kind == SagaStepped.SETTLED;
        stages.set(i, step.handle, addsId ? id.high() : 0, addsId ? id.low() : 0);
        return isRead;
    }

    /** Applies an event of the group; false if it has to be decoded. */
    public boolean apply(EncodedEvents events, int event) {
        int i = places[event];
        if (i == OTHER || !stages.hasAccount(i)) {
            return false;
        }
        EncodedStep step = steps[i];
        if (step.kind == SagaStepped.SETTLED && !runs.removeFirst(step.other, step.begun)) {
            return false;
        }
        Moment moment = new Moment(step.here, events.sequence(event), events.timeNanos());
        stages.post(i, step.posted, step.held, step.incoming, moment.sequence());
        switch (step.kind) {
            case SagaStepped.RESERVED -> queue(step, stages.name(i), events.bytes(), moment);
            case SagaStepped.SETTLED -> settle(step, stages.name(i), events.bytes(), moment);
            default -> credit(step, moment);
        }
        return true;
    }

    private void queue(EncodedStep step, Id128 payer, byte[] frame, Moment moment) {
        state.crossings().runs().record(step.other, moment.sequence(), 0, 1);
        Id128 id = pair(frame, step.transferAt + Voucher.ID_AT);
        opened.clear();
        opened.raw(frame, step.transferAt, step.idEnd)
                .u32(step.tenant)
                .u16(step.currency)
                .u64(step.amount);
        opened.blob(state.idBytesOf(step.handle)).raw(frame, step.textsAt + Short.BYTES, step.textsEnd);
        opened.raw(frame, step.payeeAt, step.payeeAt + RunTransfers.NAME_BYTES);
        runs.add(payer, id, step.other, moment, opened.array(), 0, opened.length());
    }

    private void credit(EncodedStep step, Moment moment) {
        state.crossings().runs().record(step.other, moment.sequence(), step.received, 0);
        state.crossings().book(step.other, step.tenant, step.currency, -step.amount, moment);
    }

    private void settle(EncodedStep step, Id128 payer, byte[] frame, Moment moment) {
        state.crossings().runs().record(step.other, 0, step.received, -1);
        state.crossings().book(step.other, step.tenant, step.currency, step.amount, moment);
        state.volumes.count(step.tenant, step.currency, step.amount, moment);
        long bodyHash = Transfer.bodyHash(step.tenant, step.currency, step.amount, payer, pair(frame, step.payeeAt));
        state.decide(new DecidedId(payer, pair(frame, step.transferAt + Voucher.ID_AT), moment.sequence(), bodyHash));
    }

    private static Id128 pair(byte[] frame, int at) {
        return new Id128(LittleEndian.u64(frame, at), LittleEndian.u64(frame, at + Long.BYTES));
    }
}
