package io.windlass.features.places;

import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/** A request to add a business, with an optional id. */
record NewBusiness(
        @Tenant int tenant,

        @Property(
                value = "The id; by default derived from name, coordinates and address.",
                example = "cafe-central",
                code = "invalid-id")
        Optional<String> businessId,

        Business.Details details,
        Profile profile,
        NamedBusiness.Derived derived) {
    static final RecordRequest<NewBusiness> REQUEST =
            RecordRequest.of(NewBusiness.class, Endpoint.Method.POST, BusinessEndpoints.ALL_PATH);

    static Read<Verb.Intent<Businesses>> read(Request request) {
        NewBusiness made = REQUEST.read(request);
        Optional<String> adder = request.principal().user().filter(any -> made.businessId.isEmpty());
        String id = made.businessId.or(() -> adder.map(made::idFor)).orElseGet(() -> made.derivedId(""));
        return new NamedBusiness(new Business.Id(made.tenant, id), made.details, made.profile, made.derived)
                .command()
                .then(command -> adder.isPresent()
                        ? Read.good(OwnerWrite.adding(command, adder.get(), request))
                        : OwnerWrite.intent(command, request, Optional.empty()));
    }

    /** Each user has ids of their own, and so cannot take one that an import or another user will need. */
    private String idFor(String user) {
        return "user-" + derivedId(user + "\n");
    }

    private String derivedId(String salt) {
        return PlacesFeature.derivedId(
                salt + details.name(),
                details.latitude(),
                details.longitude(),
                details.address().orElse(""));
    }
}
