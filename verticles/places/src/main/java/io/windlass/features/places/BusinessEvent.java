package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The events of businesses. Numbers 0x0581 to 0x05FF, never reused. */
sealed interface BusinessEvent extends RecordEvent<Businesses> {
    /** The log format that introduced businesses. */
    int FORMAT = 2;

    /**
     * A business was stored.
     *
     * @param isNew whether it was created rather than replaced
     */
    @Message(value = 0x0581, format = FORMAT)
    record BusinessPut(BusinessCommand.PutBusiness cause, boolean isNew) implements BusinessEvent {
        @Override
        public void evolve(Businesses state, Moment moment) {
            state.put(cause.listing(), List.of());
        }

        @Override
        public Answer answer(Businesses state, Moment moment) {
            return isNew ? Answer.created(cause.listing()) : Answer.done(cause.listing());
        }
    }

    /** Like {@link BusinessPut}, with a profile. */
    @Message(value = 0x0583, format = 3)
    record BusinessWithProfilePut(BusinessCommand.PutBusinessWithProfile cause, boolean isNew)
            implements BusinessEvent {
        @Override
        public void evolve(Businesses state, Moment moment) {
            state.put(cause.listing(), List.of());
        }

        @Override
        public Answer answer(Businesses state, Moment moment) {
            return isNew ? Answer.created(cause.listing()) : Answer.done(cause.listing());
        }
    }

    /** A business was removed. */
    @Message(value = 0x0582, format = FORMAT)
    record BusinessRemoved(BusinessCommand.RemoveBusiness cause) implements BusinessEvent {
        @Override
        public void evolve(Businesses state, Moment moment) {
            state.remove(cause.id());
        }

        @Override
        public Answer answer(Businesses state, Moment moment) {
            return Answer.done(new Removed(cause.id(), true));
        }
    }

    /** The response to a removal. */
    record Removed(Business.Id id, @Property("Always true.") boolean removed) implements RecordDocument {}
}
