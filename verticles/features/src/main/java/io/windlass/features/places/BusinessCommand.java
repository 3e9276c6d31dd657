package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands of businesses. Numbers 0x0501 to 0x057F, never reused. */
sealed interface BusinessCommand extends RecordCommand<Businesses> {
    /** Creates or replaces a business. */
    @Message(value = 0x0501, format = 2)
    record PutBusiness(Business.Id id, Business.Details details) implements BusinessCommand {
        @Override
        public boolean isOpening() {
            return true;
        }

        @Override
        public long touch(Businesses state) {
            return state.rows().touch(id);
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            Optional<Business> before = state.rows().find(id);
            return before.map(Business::details).equals(Optional.of(details))
                    ? Outcome.answered(Answer.done(before.get()))
                    : Outcome.logged(new BusinessEvent.BusinessPut(this, before.isEmpty()));
        }
    }

    /** Removes a business. */
    @Message(value = 0x0502, format = 2)
    record RemoveBusiness(Business.Id id) implements BusinessCommand {
        @Override
        public boolean isFreeing() {
            return true;
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            return state.rows().contains(id)
                    ? Outcome.logged(new BusinessEvent.BusinessRemoved(this))
                    : Outcome.answered(Answer.rejected(PlacesRejection.BUSINESS_NOT_FOUND));
        }
    }
}
