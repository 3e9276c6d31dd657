package io.windlass.kernel.record;

import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;

/**
 * A command whose rule is deleted, because only an older format logs it. Its record keeps the number taken, and old
 * events hold it as their cause.
 *
 * @param <S> the state of the feature
 */
public interface RetiredCommand<S> extends RecordCommand<S> {
    @Override
    default Outcome<S> decide(S state, Moment moment) {
        return Outcome.retired();
    }
}
