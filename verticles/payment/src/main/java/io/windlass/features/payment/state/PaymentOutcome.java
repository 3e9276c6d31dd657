package io.windlass.features.payment.state;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.Channels;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An outcome of a {@code PaymentOrder}: subject text | news u8 | refusal u16 | amount u64.
 *
 * @param subject the key from the order; later news of a refund add a line with its id
 * @param refusal the rejection number; 0 if the payment was opened
 * @param amount the refund in minor units
 */
public record PaymentOutcome(String subject, News news, int refusal, long amount) {
    /** Later news need format 3, so they go to the orderer's command {@code answer + LATER}. */
    public static final int LATER = 0x10;

    private static final StoredCodes<News> CODES = StoredCodes.of(News.class);

    /** The kinds of outcome. */
    public enum News implements StoredCode {
        /** The buyer can pay. */
        @Code(1)
        OPENED,
        /** The payment was not opened. */
        @Code(2)
        REFUSED,
        /** The buyer has paid. */
        @Code(3)
        PAID,
        /** The payment failed or was cancelled. */
        @Code(4)
        ENDED,
        /** The payment was cancelled or refunded as ordered. */
        @Code(5)
        GIVEN_BACK,
        /** The provider has not confirmed a refund. This and the following are later news. */
        @Code(6)
        REFUND_PENDING,
        /** The provider has confirmed a refund. */
        @Code(7)
        REFUND_SUCCEEDED,
        /** A refund has failed. */
        @Code(8)
        REFUND_FAILED,
        /** The charge is disputed; PAID follows if the dispute is won. */
        @Code(9)
        DISPUTED,
        /** The charge was taken back for good. */
        @Code(10)
        CHARGED_BACK,
        /** The seller has taken back a refund that the orderer did not ask for. Since format 5. */
        @Code(11)
        REFUND_REVOKED
    }

    /** The progress of a charge. */
    public enum Phase implements StoredCode {
        @Code(1)
        OPEN,
        /** A bank debit has begun, and takes days. */
        @Code(2)
        DEBITING,
        @Code(3)
        PAID,
        @Code(4)
        DISPUTED,
        /** The payment was refused or cancelled, or has failed. */
        @Code(5)
        ENDED
    }

    /** The worth of a payment's money. */
    public enum Mode implements StoredCode {
        @Code(1)
        TEST,
        @Code(2)
        LIVE,
        /** Test money of a tenant that has gone live. */
        @Code(3)
        VOID
    }

    /**
     * The statement that follows each outcome for an orderer of format 4. Amounts are totals in minor units.
     *
     * @param returned the refunds that have not failed, whoever made them
     * @param owed the failed refunds that are set aside for the buyer
     * @param lost the money that the provider has taken for good, and void money
     */
    public record Standing(Phase phase, Mode mode, long returned, long owed, long lost) {
        public static final Standing NONE = new Standing(Phase.ENDED, Mode.TEST, 0, 0, 0);
        public static final Standing OPENED = new Standing(Phase.OPEN, Mode.TEST, 0, 0, 0);

        /** The money that the buyer has back. */
        public long gone() {
            return returned + lost;
        }

        public Standing plusReturned(long more) {
            return new Standing(phase, mode, returned + more, owed, lost);
        }
    }

    /** A command of the ordering feature, which payments write but never decide. */
    private record Telling(
            int type,
            Arrival arrival,
            PaymentOutcome outcome,
            @Since(4) Optional<Standing> standing) implements Command<Payments> {
        @Override
        public void write(Sink sink) {
            arrival.write(sink);
            outcome.write(sink);
            standing.ifPresent(one -> sink.u8(one.phase.code())
                    .u8(one.mode.code())
                    .u64(one.returned)
                    .u64(one.owed)
                    .u64(one.lost));
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            throw new Invariant("the orderer decides on the outcome of its order");
        }
    }

    /** The key from the order. */
    public String key() {
        return subject.split("\n", 2)[0];
    }

    /** The id that was ordered for the refund that later news are about; empty for other news. */
    public String refundId() {
        return subject.substring(Math.min(subject.length(), key().length() + 1)).replaceFirst("\\++$", "");
    }

    /** The reason of a refusal; empty for other outcomes. */
    public Optional<Rejection> rejection() {
        return Stream.<Rejection>of(PaymentRejection.values())
                .filter(one -> one.number() == refusal)
                .findFirst();
    }

    /** Sends this outcome to {@code orderer} as its command number {@code answer}. */
    public void send(Channels channels, Moment moment, int orderer, int answer) {
        channels.send(moment, orderer, arrival -> new Telling(answer, arrival, this, Optional.empty()));
    }

    /** Sends it with a statement. */
    public void send(Channels channels, Moment moment, Orderer to, Standing standing) {
        channels.send(moment, to.from(), arrival -> new Telling(to.answer(), arrival, this, Optional.of(standing)));
    }

    /** Writes the wire form. */
    public void write(Sink sink) {
        sink.text(subject).u8(news.code()).u16(refusal).u64(amount);
    }

    /** Reads the wire form. */
    public static PaymentOutcome read(Source source) {
        return new PaymentOutcome(source.text(), CODES.get(source.u8()), source.u16(), source.u64());
    }
}
