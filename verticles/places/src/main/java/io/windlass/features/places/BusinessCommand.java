package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands of businesses. Numbers 0x0501 to 0x057F, never reused. */
sealed interface BusinessCommand extends RecordCommand<Businesses>, Edit<Businesses> {
    /** Wraps any of them in an {@code If-Match}. */
    Preconditions CONDITIONS = new Preconditions("places", 0x0504);

    Business.Id id();

    @Override
    default Growth growth(Businesses decided) {
        return decided.rows().contains(id()) ? Growth.CHANGE : Growth.NEW_ITEM;
    }

    @Override
    default Optional<Document> edited(Businesses state) {
        return state.find(id()).map(Document.class::cast);
    }

    /** Creates or replaces a business that has no profile. */
    @Message(value = 0x0501, format = 2)
    record PutBusiness(Business.Id id, Business.Details details) implements BusinessCommand, AddsRows {
        @Override
        public long touch(Businesses state) {
            return state.rows().touch(id);
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            Optional<Listing> before = state.find(id);
            return before.isPresent() && before.get().equals(listing())
                    ? Outcome.answered(Answer.done(before.get()))
                    : Outcome.logged(new BusinessEvent.BusinessPut(this, before.isEmpty()));
        }

        Listing listing() {
            return new Listing(Business.of(id, details), Profile.NONE);
        }
    }

    /** Creates or replaces a business and its profile. */
    @Message(value = 0x0503, format = 3)
    record PutBusinessWithProfile(Business.Id id, Business.Details details, Profile profile)
            implements BusinessCommand, AddsRows {
        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            Optional<Listing> before = state.find(id);
            return before.isPresent()
                            && before.get().equals(listing())
                            && state.ownMembers(id).isEmpty()
                    ? Outcome.answered(Answer.done(before.get()))
                    : Outcome.logged(new BusinessEvent.BusinessWithProfilePut(this, before.isEmpty()));
        }

        Listing listing() {
            return new Listing(Business.of(id, details), profile);
        }
    }

    /** Removes a business. */
    @Message(value = 0x0502, format = 2)
    record RemoveBusiness(Business.Id id) implements BusinessCommand, FreesSpace {
        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            return state.rows().contains(id)
                    ? Outcome.logged(new BusinessEvent.BusinessRemoved(this))
                    : Outcome.answered(Answer.rejected(PlacesRejection.BUSINESS_NOT_FOUND));
        }
    }
}
