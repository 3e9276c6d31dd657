package io.windlass.features.places;

import io.windlass.kernel.answer.JsonTemplate;
import java.util.Locale;

/** Writes the JSON of a {@link SearchResult.Hit}, of which an answer has up to a thousand. */
final class HitTemplate {
    private static final int DEGREE_PLACES = 7;
    private static final byte[][] HEAD =
            JsonTemplate.of("{'business_id':'?','name':'?','category':?,'latitude':?,'longitude':?,"
                    + "'address':?,'hours':?,'time_zone':?");
    private static final byte[][] CATEGORIES = JsonTemplate.of(",'categories':[?]");
    private static final byte[][] PHONE = JsonTemplate.of(",'phone':'?'");
    private static final byte[][] WEBSITE = JsonTemplate.of(",'website':'?'");
    private static final byte[][] METADATA = JsonTemplate.of(",'metadata':{?}");
    private static final byte[][] DISTANCE = JsonTemplate.of(",'distance_m':?}");
    private static final byte[][] DISTANCE_AND_OPENING = JsonTemplate.of(",'distance_m':?,'opening':'?'}");

    private HitTemplate() {}

    static void write(SearchResult.Hit hit, JsonTemplate out) {
        Business business = hit.listing().business();
        Business.Details details = business.details();
        out.begin(HEAD)
                .text(business.id().businessId())
                .text(details.name())
                .textOrNull(details.category())
                .shortest(details.latitude(), DEGREE_PLACES)
                .shortest(details.longitude(), DEGREE_PLACES)
                .textOrNull(details.address())
                .textOrNull(details.hours())
                .textOrNull(details.timeZone());
        Profile profile = hit.listing().profile();
        profile.categories().ifPresent(all -> out.begin(CATEGORIES).texts(all));
        profile.phone().ifPresent(phone -> out.begin(PHONE).text(phone));
        profile.website().ifPresent(website -> out.begin(WEBSITE).text(website));
        profile.metadata().ifPresent(any -> out.begin(METADATA).members(profile.members()));
        out.begin(hit.opening().isEmpty() ? DISTANCE : DISTANCE_AND_OPENING).shortest(hit.distanceM(), 1);
        hit.opening().ifPresent(opening -> out.word(opening.name().toLowerCase(Locale.ROOT)));
    }
}
