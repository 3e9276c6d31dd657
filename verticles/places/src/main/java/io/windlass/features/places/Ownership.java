package io.windlass.features.places;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.UserRoutes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.UserMetadata;
import io.windlass.kernel.record.UserSettings;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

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
                    ? store(state, moment)
                    : Outcome.answered(OwnerEndpoints.NOT_OWNER);
        }

        /** Before format 6 nothing notes the owner's members, so all stay. */
        Outcome<Businesses> store(Businesses state, Moment moment) {
            return withMetadata(
                    state,
                    UserSettings.usual(put.id().tenant()).protectedMetadata(),
                    (after, ownMembers) -> after.decide(state, moment));
        }

        /** Passes on the write with the metadata that keys have written, and the names of the owner's members. */
        Outcome<Businesses> withMetadata(
                Businesses state,
                List<String> protectedNames,
                BiFunction<BusinessCommand.PutBusinessWithProfile, List<String>, Outcome<Businesses>> then) {
            Profile before = state.find(put.id()).map(Listing::profile).orElse(Profile.NONE);
            Read<UserMetadata> read = new UserMetadata(before.members(), state.ownMembers(put.id()))
                    .replacedByUser(put.profile().members(), protectedNames);
            if (read instanceof Read.Bad<UserMetadata> bad) {
                return Outcome.answered(bad.why());
            }
            UserMetadata after = ((Read.Good<UserMetadata>) read).value();
            return then.apply(
                    new BusinessCommand.PutBusinessWithProfile(
                            put.id(), put.details(), put.profile().with(after.members())),
                    after.ofUser());
        }
    }
}
