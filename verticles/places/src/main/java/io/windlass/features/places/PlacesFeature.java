package io.windlass.features.places;

import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Hashes;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.feature.DocumentedFeature;
import io.windlass.kernel.feature.SplittableFeature;
import io.windlass.kernel.feature.UserDataFeature;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.Glossary;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Declares the tables, messages and endpoints of businesses and proximity search. */
public final class PlacesFeature
        implements SplittableFeature<Businesses>, UserDataFeature<Businesses>, DocumentedFeature<Businesses> {
    @Override
    public String name() {
        return "places";
    }

    @Override
    public String group() {
        return "live";
    }

    @Override
    public List<String> userRoutes() {
        return List.of("GET /v1/users/{}/businesses", "POST /v1/users/{}/erase-businesses");
    }

    @Override
    public List<RowType<?>> tables() {
        return List.of(
                Business.ROWS,
                Profile.ROWS,
                FurtherCategory.ROWS,
                Ownership.ROWS,
                AddedBusinesses.ROWS,
                PlacesSettings.ROWS);
    }

    @Override
    public Businesses state(TableSource source) {
        return new Businesses(source);
    }

    @Override
    public List<MessageType<Command<Businesses>>> commands() {
        List<MessageType<Command<Businesses>>> own = MessageTypes.of(
                BusinessCommand.class,
                Ownership.SetOwner.class,
                Ownership.PutAsOwner.class,
                OwnerCommand.class,
                OwnerCommand.WriteAsOwner.class,
                PlacesSettings.SetPlacesSettings.class);
        return Stream.concat(own.stream(), Stream.of(BusinessCommand.CONDITIONS.command(own)))
                .toList();
    }

    @Override
    public List<MessageType<Event<Businesses>>> events() {
        return MessageTypes.of(
                BusinessEvent.class,
                Ownership.OwnerSet.class,
                OwnerCommand.AddedByOwner.class,
                OwnerCommand.WrittenByOwner.class,
                PlacesSettings.PlacesSettingsSet.class);
    }

    @Override
    public List<Endpoint<Businesses>> endpoints() {
        return Stream.of(BusinessEndpoints.ALL, SearchEndpoints.ALL, OwnerEndpoints.ALL, PlacesSettings.endpoints())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public AccessRules access() {
        return AccessRules.of(name())
                .forUser(AccessRules.ANY_USER, 501, 503, 504, 505, 506, 507, 508, 510, 511)
                .forUser("user_id", 529);
    }

    @Override
    public Glossary glossary() {
        return PlacesGlossary.GLOSSARY;
    }

    @Override
    public List<? extends Rejection> rejections() {
        return Stream.<Rejection>concat(Stream.of(PlacesRejection.values()), Stream.of(Preconditions.Refusal.values()))
                .toList();
    }

    @Override
    public List<String> malformedCodes() {
        return List.of("invalid-id");
    }

    /** The members of a new business, for programs that check one before they send it. */
    public static List<Field<?>> businessFields() {
        return NewBusiness.REQUEST.fields();
    }

    /** The text that a business stores for a list of opening hours. */
    public static String joinHours(List<String> rules) {
        return HoursList.join(rules);
    }

    /** Whether searches can evaluate these opening hours at a place. */
    public static boolean understandsHours(String hours, double latitude, double longitude) {
        return OpeningHours.of(hours, Coordinates.ofDegrees(latitude, longitude))
                .isPresent();
    }

    /** The id of a business that was sent without one, so that a retry creates no duplicate. */
    public static String derivedId(String name, long latitude, long longitude, String address) {
        String all = name + "|" + latitude + "|" + longitude + "|" + address;
        var hash = Hashes.sha256Of128(all.getBytes(StandardCharsets.UTF_8));
        return new UUID(hash.high(), hash.low()).toString();
    }

    @Override
    public Division<Businesses> division() {
        return new Division<Businesses>()
                .inherited(PlacesSettings.ROWS)
                .by(Businesses::divideAdded, AddedBusinesses.ROWS)
                .routed(FurtherCategory.ROWS, row -> row.key().business().route())
                .routed(Profile.ROWS, row -> row.id().route())
                .routed(Ownership.ROWS, row -> row.id().route())
                .routed(Business.ROWS, row -> row.id().route());
    }
}
