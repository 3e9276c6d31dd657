package io.windlass.features.places;

import io.windlass.features.places.AddedBusinesses.Allowance;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.EndUser;
import io.windlass.kernel.record.UserSettings;
import java.util.List;
import java.util.Optional;

/**
 * An end user's write of a business. In a group of several partitions, a plan first reads the user's allowance.
 *
 * @param tags those of {@code If-Match}
 * @param protectedNames the tenant's protected metadata; empty while the cluster writes an older format
 */
record OwnerWrite(EndUser user, Business.Id id, Optional<String> tags, Optional<List<String>> protectedNames) {
    /** Routes the command of a key as it is, and makes that of an end user depend on the user's rights. */
    static Read<Verb.Intent<Businesses>> intent(BusinessCommand command, Request request, Optional<String> tags) {
        Optional<String> user = request.principal().user();
        boolean isRemoval = command instanceof BusinessCommand.RemoveBusiness;
        if (user.isEmpty()
                && (isRemoval
                        || UserSettings.ofToken(request)
                                .flatMap(any -> protectedNames(request))
                                .isEmpty())) {
            return Read.good(new Verb.Intent<>(command.id().route(), BusinessCommand.CONDITIONS.guard(command, tags)));
        }
        OwnerWrite write = new OwnerWrite(
                new EndUser(request.tenant(), user.orElse("")), command.id(), tags, protectedNames(request));
        if (isRemoval) {
            return Read.good(write.remove());
        }
        return Read.good(write.routed(write.edit(command)));
    }

    /** Adds a business for a user, under an id that the user has not chosen. */
    static Verb.Intent<Businesses> adding(BusinessCommand command, String user, Request request) {
        OwnerWrite write = new OwnerWrite(
                new EndUser(command.id().tenant(), user), command.id(), Optional.empty(), protectedNames(request));
        return write.add(write.edit(command));
    }

    private static Optional<List<String>> protectedNames(Request request) {
        return request.writes(UserSettings.FORMAT)
                ? Optional.of(UserSettings.of(request).protectedMetadata())
                : Optional.empty();
    }

    private Ownership.PutAsOwner edit(BusinessCommand command) {
        var whole = command instanceof BusinessCommand.PutBusiness plain
                ? new BusinessCommand.PutBusinessWithProfile(plain.id(), plain.details(), Profile.NONE)
                : (BusinessCommand.PutBusinessWithProfile) command;
        return new Ownership.PutAsOwner(user.userId(), whole);
    }

    /** Removes a business whatever the tenant allows, unless it is no longer the user's. */
    static Plan.Step<Businesses, Answer> takeBack(EndUser user, String businessId) {
        Business.Id id = new Business.Id(user.tenant(), businessId);
        return Plan.submit(
                        id.route(), new OwnerCommand.RemoveAsOwner(user.userId(), id, Optional.of(Integer.MAX_VALUE)))
                .recover(why -> Plan.done(why instanceof Unavailable ? why : Plan.OK));
    }

    private Verb.Intent<Businesses> remove() {
        return spread(
                new OwnerCommand.RemoveAsOwner(user.userId(), id, Optional.empty()),
                partitions -> Allowance.of(user, partitions)
                        .map(found -> new OwnerCommand.RemoveAsOwner(user.userId(), id, Optional.of(found.limit())))
                        .then(remove -> Plan.submit(routed(remove))));
    }

    private Verb.Intent<Businesses> add(Ownership.PutAsOwner edit) {
        return spread(
                new OwnerCommand.AddAsOwner(edit, Optional.empty(), 0),
                partitions -> Allowance.of(user, partitions)
                        .map(found -> new OwnerCommand.AddAsOwner(
                                edit, Optional.of(found.limit()), found.ids().size()))
                        .then(add -> Plan.submit(routed(add)))
                        .then(answer -> recount(answer, partitions)));
    }

    /** Another partition may have given the user's last place to a request of the same moment. */
    private Plan.Step<Businesses, Answer> recount(Answer stored, int partitions) {
        if (((Answer.Accepted) stored).success() != Answer.Success.CREATED) {
            return Plan.done(stored);
        }
        return Allowance.of(user, partitions)
                .then(found -> found.ids().size() <= found.limit()
                        ? Plan.done(true)
                        : takeBack(user, id.businessId()).map(any -> false))
                .then(
                        isKept -> isKept ? Plan.done(stored) : Plan.refuse(PlacesRejection.TOO_MANY_BUSINESSES),
                        why -> Plan.refuse(Unavailable.UNDER_WAY));
    }

    private Verb.Intent<Businesses> routed(Edit<Businesses> edit) {
        return new Verb.Intent<>(
                id.route(),
                BusinessCommand.CONDITIONS.guard(
                        protectedNames.map(names -> under(names, edit)).orElse(edit), tags));
    }

    private static Edit<Businesses> under(List<String> names, Edit<Businesses> edit) {
        if (edit instanceof Ownership.PutAsOwner put) {
            return new OwnerCommand.WriteAsOwner(new OwnerCommand.AddAsOwner(put, Optional.empty(), 0), false, names);
        }
        return edit instanceof OwnerCommand.AddAsOwner add ? new OwnerCommand.WriteAsOwner(add, true, names) : edit;
    }

    private Verb.Intent<Businesses> spread(OwnerCommand alone, Plan<Businesses> plan) {
        return new Verb.Intent<>(id.route(), routed(alone).command(), Optional.empty(), Optional.of(lowest -> plan));
    }
}
