package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** The end user who may edit a business. It is not in the listing, which all read and an import replaces. */
record Ownership(
        Business.Id id,

        @Property(value = "The end user who may edit the business; null for none.", example = "u1")
        Optional<String> owner)
        implements RecordDocument {
    static final RecordTable<Business.Id, Ownership> ROWS =
            RecordTable.of("business-owners", Business.Id.class, Ownership.class);

    /** No name has a line break, so the businesses of an owner are adjacent in this order. */
    String sortKey() {
        return owner.orElseThrow() + "\n" + id.businessId();
    }

    /** Sets or clears the owner; if {@code former} is present, only while that user is the owner. */
    @Message(value = 0x0505, format = UserRoutes.FORMAT)
    record SetOwner(Ownership wish, Optional<String> former) implements RecordCommand<Businesses> {
        @Override
        public boolean isFreeing() {
            return wish.owner.isEmpty();
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            if (former.isPresent() && !former.equals(state.owner(wish.id))) {
                return Outcome.answered(Answer.done());
            }
            return state.rows().contains(wish.id)
                    ? Outcome.logged(new OwnerSet(this))
                    : Outcome.refused(PlacesRejection.BUSINESS_NOT_FOUND);
        }
    }

    @Message(value = 0x0585, format = UserRoutes.FORMAT)
    record OwnerSet(SetOwner cause) implements RecordEvent<Businesses> {
        @Override
        public void evolve(Businesses state, Moment moment) {
            state.setOwner(cause.wish);
        }

        @Override
        public Answer answer(Businesses state, Moment moment) {
            return Answer.done(cause.wish);
        }
    }

    /** Replaces a business if the user owns it. */
    @Message(value = 0x0509, format = UserRoutes.FORMAT)
    record PutAsOwner(String user, BusinessCommand.PutBusinessWithProfile put)
            implements RecordCommand<Businesses>, Edit<Businesses>, AddsRows {

        @Override
        public Growth growth(Businesses decided) {
            return put.growth(decided);
        }

        @Override
        public Optional<Document> edited(Businesses state) {
            return put.edited(state);
        }

        @Override
        public Outcome<Businesses> decide(Businesses state, Moment moment) {
            return state.owner(put.id()).equals(Optional.of(user))
                    ? keepingRating(state, moment)
                    : Outcome.answered(OwnerEndpoints.NOT_OWNER);
        }

        /** An owner may repeat the rating in the metadata or leave it out, but not change it. */
        Outcome<Businesses> keepingRating(Businesses state, Moment moment) {
            List<Metadata.Entry> rating = state.find(put.id())
                    .map(Listing::profile)
                    .orElse(Profile.NONE)
                    .rating();
            Profile wish = put.profile();
            if (!rating.containsAll(wish.rating())) {
                return Outcome.answered(new Malformed(
                        Malformed.FORBIDDEN,
                        "metadata",
                        "only an API key changes rating and review_count: leave them out"));
            }
            Profile after = rating.isEmpty() ? wish : wish.with(rating);
            return new BusinessCommand.PutBusinessWithProfile(put.id(), put.details(), after).decide(state, moment);
        }
    }
}
