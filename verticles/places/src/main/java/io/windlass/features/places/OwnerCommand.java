package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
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
            Outcome<Businesses> put = refusal(state).orElseGet(() -> edit.store(state, moment));
            return put instanceof Outcome.Logged<Businesses> logged ? logged.behind(new AddedByOwner(this)) : put;
        }

        /** The reason why the user cannot add a business. */
        Optional<Outcome<Businesses>> refusal(Businesses state) {
            int allowed = limitIn(state, user().tenant());
            if (allowed == 0) {
                return Optional.of(Outcome.answered(NOT_ALLOWED));
            }
            return Math.max(counted, state.addedBy(user()).ids().size()) >= allowed
                    ? Optional.of(Outcome.refused(PlacesRejection.TOO_MANY_BUSINESSES))
                    : Optional.empty();
        }
    }

    /** A token's write under the tenant's protected metadata. With an empty user, the token's path gives the right. */
    @Message(value = 0x051D, format = UserSettings.FORMAT)
    record WriteAsOwner(AddAsOwner write, boolean mayAdd, List<String> protectedNames)
            implements RecordCommand<Businesses>, Edit<Businesses>, AddsRows {
        @Override
        public Growth growth(Businesses decided) {
            return write.growth(decided);
        }

        @Override
        public Optional<Document> edited(Businesses state) {
            return write.edited(state);
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            Business.Id id = write.edit.put().id();
            Optional<Listing> before = state.find(id);
            boolean isNew = mayAdd && before.isEmpty();
            if (!isNew && !write.edit.user().isEmpty() && !state.owner(id).equals(Optional.of(write.edit.user()))) {
                return Outcome.answered(OwnerEndpoints.NOT_OWNER);
            }
            return (isNew ? write.refusal(state) : Optional.<Outcome<Businesses>>empty())
                    .orElseGet(() -> write.edit.withMetadata(
                            state,
                            protectedNames,
                            (after, ownMembers) -> before.equals(Optional.of(after.listing()))
                                    ? Outcome.answered(Answer.done(after.listing()))
                                    : Outcome.logged(
                                            new WrittenByOwner(after.profile(), ownMembers, before.isEmpty(), this))));
        }
    }

    @Message(value = 0x059D, format = UserSettings.FORMAT)
    record WrittenByOwner(Profile profile, List<String> ownMembers, boolean isNew, WriteAsOwner cause)
            implements RecordEvent<Businesses> {
        @Override
        public void evolve(Businesses state, Moment moment) {
            if (isNew && cause.mayAdd) {
                new AddedByOwner(cause.write).evolve(state, moment);
            }
            state.put(listing(), ownMembers);
        }

        @Override
        public Answer answer(Businesses state, Moment moment) {
            return isNew ? Answer.created(listing()) : Answer.done(listing());
        }

        private Listing listing() {
            return new Listing(cause.write.edit.put().listing().business(), profile);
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
