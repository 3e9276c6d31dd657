package io.windlass.features.places;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.record.Tenant;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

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
        String id = made.businessId.orElseGet(made::idOfContent);
        Route route = Route.of(made.tenant, id);
        return new NamedBusiness(new Business.Id(made.tenant, id), made.details, made.profile, made.derived)
                .command()
                .then(command -> Read.good(new Verb.Intent<>(route, command)));
    }

    /** Derives the id from the content, so that a retry creates no duplicate. */
    private String idOfContent() {
        String all = String.join(
                "|",
                details.name(),
                Long.toString(details.latitude()),
                Long.toString(details.longitude()),
                details.address().orElse(""));
        Id128 hash = Hashes.sha256Of128(all.getBytes(StandardCharsets.UTF_8));
        return new UUID(hash.high(), hash.low()).toString();
    }
}
