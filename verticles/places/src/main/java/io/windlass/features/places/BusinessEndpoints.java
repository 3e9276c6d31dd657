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
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.record.RecordEndpoint;
import java.util.List;
import java.util.Optional;

/** The endpoints that change businesses, and those that read their details. */
final class BusinessEndpoints {
    static final String ALL_PATH = "/v1/businesses";
    private static final String PATH = ALL_PATH + "/{business_id}";

    private static final Endpoint<Businesses> ADD = new Endpoint<>(
            501,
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

    static final List<Endpoint<Businesses>> ALL = List.of(
            ADD.unrepeatable(),
            post(502, ALL_PATH + "/batch", WRITE, "Adds or replaces many businesses, each with its own outcome")
                    .batches("businesses", ADD)
                    .unrepeatable(),
            storing(post(503, PATH, WRITE, "Adds a business, or replaces the one with its id")),
            storing(put(504, PATH, WRITE, "Creates or replaces a business")),
            get(505, PATH, READ, "Reads a business").asks(ShowBusiness.class, Listing.Shown.class),
            get(511, PATH + "/hours", READ, "Reads a week of a business's opening hours")
                    .asks(ShowWeek.class, ShowWeek.Week.class),
            BusinessCommand.CONDITIONS.guard(delete(506, PATH, WRITE, "Removes a business")
                    .submits(RemoveBusiness.class, BusinessEvent.Removed.class)));

    private BusinessEndpoints() {}

    private static Endpoint<Businesses> storing(RecordEndpoint endpoint) {
        return BusinessCommand.CONDITIONS.guard(endpoint.submits(
                NamedBusiness.class,
                Listing.Shown.class,
                (business, request) -> business.command().then(put -> OwnerEndpoints.guard(put, request)),
                Success.DONE,
                Success.CREATED));
    }
}
