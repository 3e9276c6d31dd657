package io.windlass.features.payment.state;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Outcome;

/** The commands of payments. Numbers 0x0701 to 0x077F, never reused. */
public interface PaymentCommand extends RecordCommand<Payments> {
    /** A command that opens nothing winds up what an admitted one has begun. */
    @Override
    default boolean isFreeing() {
        return !isOpening();
    }

    /** The answer to a command of the node that comes too late or twice. */
    static Outcome<Payments> nothing() {
        return done(out -> {});
    }

    /** An answer that logs nothing. */
    static Outcome<Payments> done(Document document) {
        return Outcome.answered(Answer.done(document));
    }
}
