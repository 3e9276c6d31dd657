package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Settled;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.saga.Begun;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.EndingEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/** The start or outcome of a {@link CaptureAcross} whose hold names no receiver. */
public sealed interface CaptureEvent extends WalletEvent, RecordEvent<Wallets> {
    /** The command that was sent. */
    HoldCommand.CaptureHold request();

    /**
     * Renders the members that end every answer to a capture.
     *
     * @param before the remainder of the hold before the capture
     */
    private static Document outcome(HoldCommand.CaptureHold request, Transfer paid, long before, Wallets state) {
        Currency money = state.currency(paid.currency());
        return out -> {
            out.text("hold_id", request.target().holdId().words());
            out.text("amount", money.format(paid.amount()));
            out.text("remaining", money.format(request.isFinal() ? 0 : before - paid.amount()));
        };
    }

    /**
     * The payer's partition has claimed the hold and asks the receiver's.
     *
     * @param paid the payment
     * @param remaining the remainder of the hold before the capture, minor units
     */
    @Message(value = 0x019C, format = Crossings.FORMAT)
    record CaptureBegun(CaptureAcross cause, Transfer paid, long remaining, LegsReserved reserved)
            implements CaptureEvent {
        @Override
        public HoldCommand.CaptureHold request() {
            return cause.capture();
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            OpenHoldGroup.Capture capture =
                    new OpenHoldGroup.Capture(OpenHoldGroup.Wish.of(request()), remaining, 0, 0);
            OpenHoldGroup.of(cause.id(), cause.group(), paid, Optional.of(capture), reserved.owed(), moment)
                    .begin(state, reserved, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            Document outcome = outcome(request(), paid, remaining, state);
            return new Answer.Accepted(Answer.Success.PENDING, out -> {
                new Begun(paid.id(), moment).write(out);
                outcome.write(out);
            });
        }
    }

    /**
     * Both accounts have changed, or the receiver has refused and the hold is as it was.
     *
     * @param open the capture as it was at its end
     */
    @Message(value = 0x019D, format = Crossings.FORMAT)
    record CaptureEnded(HearPart cause, OpenHoldGroup open) implements CaptureEvent, EndingEvent<Wallets> {
        @Override
        public HoldCommand.CaptureHold request() {
            return open.capture().orElseThrow().wish().request(open.group().note());
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            open.end(state, cause, moment);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            OpenHoldGroup.Capture capture = open.capture().orElseThrow();
            Transfer paid = open.first();
            Optional<FailedLeg> failure = open.progress().failure();
            if (failure.isPresent()) {
                String remaining = state.currency(paid.currency()).format(capture.remaining());
                return request().refusal(failure.get().denial(), remaining, moment);
            }
            Document settled = new Settled(
                    paid.id(),
                    Settled.shown(state, paid.from().name(), capture.fromBalance(), moment),
                    Settled.shown(state, paid.to().name(), capture.toBalance(), moment),
                    moment,
                    state.scaleOf(paid.currency()));
            Document outcome = outcome(request(), paid, capture.remaining(), state);
            return Answer.done(out -> {
                settled.write(out);
                outcome.write(out);
            });
        }

        @Override
        public Key outcomeKey() {
            return Key.of(open.id().account(), open.id().group());
        }
    }
}
