package io.windlass.features.places;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** The commands by which end users add and remove businesses. */
sealed interface OwnerCommand extends RecordCommand<Businesses>, Edit<Businesses> {
    Malformed NOT_ALLOWED = new Malformed(
            Malformed.FORBIDDEN,
            "business_id",
            "end users may not add or delete businesses: set businesses_per_user in /v1/places/settings");

    /** The tenant's limit as a plan has read it; empty in a group of one partition, which knows it. */
    Optional<Integer> limit();

    default int limitIn(Businesses state, int tenant) {
        return limit().orElseGet(() -> state.settingsOf(tenant).businessesPerUser());
    }

    /**
     * Adds a business for its owner, or edits it if it exists.
     *
     * @param counted the user's businesses that a plan has found in all partitions
     */
    @Message(value = 0x0515, format = 5)
    record AddAsOwner(Ownership.PutAsOwner edit, Optional<Integer> limit, int counted)
            implements OwnerCommand, AddsRows {
        EndUser user() {
            return new EndUser(edit.put().id().tenant(), edit.user());
        }

        @Override
        public Growth growth(Businesses decided) {
            return edit.growth(decided);
        }

        @Override
        public Optional<Document> edited(Businesses state) {
            return edit.edited(state);
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            if (state.rows().contains(edit.put().id())) {
                return edit.decide(state, moment);
            }
            int allowed = limitIn(state, user().tenant());
            if (allowed == 0) {
                return Outcome.answered(NOT_ALLOWED);
            }
            if (Math.max(counted, state.addedBy(user()).ids().size()) >= allowed) {
                return Outcome.refused(PlacesRejection.TOO_MANY_BUSINESSES);
            }
            Outcome<Businesses> put = edit.keepingRating(state, moment);
            return put instanceof Outcome.Logged<Businesses> logged ? logged.behind(new AddedByOwner(this)) : put;
        }
    }

    /** A user owns the new business that follows in the same frame. */
    @Message(value = 0x0595, format = 5)
    record AddedByOwner(AddAsOwner cause) implements RecordEvent<Businesses> {
        @Override
        public void evolve(Businesses state, Moment moment) {
            Business.Id id = cause.edit.put().id();
            state.setOwner(new Ownership(id, Optional.of(cause.edit.user())));
            state.setAdded(state.addedBy(cause.user()).with(id.businessId()));
        }
    }

    /** Removes a business if the user owns it. */
    @Message(value = 0x0519, format = 5)
    record RemoveAsOwner(String user, Business.Id id, Optional<Integer> limit) implements OwnerCommand, FreesSpace {
        @Override
        public Optional<Document> edited(Businesses state) {
            return new BusinessCommand.RemoveBusiness(id).edited(state);
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            if (limitIn(state, id.tenant()) == 0) {
                return Outcome.answered(NOT_ALLOWED);
            }
            return state.rows().contains(id) && !state.owner(id).equals(Optional.of(user))
                    ? Outcome.answered(OwnerEndpoints.NOT_OWNER)
                    : new BusinessCommand.RemoveBusiness(id).decide(state, moment);
        }
    }
}
