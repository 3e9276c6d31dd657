package io.windlass.features.places;

import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.delete;
import static io.windlass.kernel.record.RecordEndpoint.get;
import static io.windlass.kernel.record.RecordEndpoint.post;
import static io.windlass.kernel.record.RecordEndpoint.put;

import io.windlass.features.places.BusinessCommand.RemoveBusiness;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** The endpoints that change businesses, and those that read their details. */
final class BusinessEndpoints {
    static final String ALL_PATH = "/v1/businesses";
    private static final String PATH = ALL_PATH + "/{business_id}";

    static final List<Endpoint<Businesses>> ALL = List.of(
            adding(501).unrepeatable(),
            // A batch has the rights of its item, and this number is closed to end users.
            post(502, ALL_PATH + "/batch", WRITE, "Adds or replaces many businesses, each with its own outcome")
                    .batches("businesses", adding(502))
                    .unrepeatable(),
            storing(post(503, PATH, WRITE, "Adds a business, or replaces the one with its id")),
            storing(put(504, PATH, WRITE, "Creates or replaces a business")),
            get(505, PATH, READ, "Reads a business").asks(ShowBusiness.class, Listing.Shown.class),
            get(511, PATH + "/hours", READ, "Reads a week of a business's opening hours")
                    .asks(ShowWeek.class, ShowWeek.Week.class),
            Preconditions.withIfMatch(delete(506, PATH, WRITE, "Removes a business")
                    .submits(
                            RemoveBusiness.class,
                            RecordEndpoint.result(BusinessEvent.Removed.class),
                            BusinessEndpoints::conditional)));

    private BusinessEndpoints() {}

    private static Endpoint<Businesses> adding(int number) {
        return new Endpoint<>(
                number,
                Endpoint.Method.POST,
                ALL_PATH,
                WRITE,
                "Adds a business, or replaces the one with its id",
                NewBusiness.REQUEST.fields(),
                Optional.empty(),
                new Verb.Submit<>(
                        RecordEndpoint.result(Listing.Shown.class),
                        List.of(Success.DONE, Success.CREATED),
                        NewBusiness::read));
    }

    private static Endpoint<Businesses> storing(RecordEndpoint endpoint) {
        return Preconditions.withIfMatch(endpoint.serves(
                NamedBusiness.class,
                form -> new Verb.Submit<Businesses>(
                        RecordEndpoint.result(Listing.Shown.class),
                        List.of(Success.DONE, Success.CREATED),
                        request -> form.read(request).command().then(put -> conditional(put, request)))));
    }

    private static Read<Verb.Intent<Businesses>> conditional(BusinessCommand command, Request request) {
        return OwnerWrite.intent(command, request, request.find(Preconditions.IF_MATCH));
    }
}
