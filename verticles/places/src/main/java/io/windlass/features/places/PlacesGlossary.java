package io.windlass.features.places;

import io.windlass.kernel.field.Glossary;

/** The OpenAPI descriptions of the request and response fields of places. */
final class PlacesGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    address: The street address.
                    business_id: The id of the business.
                    businesses: The businesses, nearest first.
                    category: The kind of business.
                    cells: The cells of the index that the search read.
                    cells_visited: How many cells the search read.
                    distance_m: The distance from the point of the search in metres.
                    east: The eastern edge in degrees.
                    geohash: The geohash of the cell.
                    hours: The opening hours of each day of the week.
                    index: The index that was used.
                    latitude: The latitude in degrees, north is positive.
                    longitude: The longitude in degrees, east is positive.
                    name: The display name.
                    north: The northern edge in degrees.
                    points_tested: How many businesses were compared with the circle.
                    read: Whether the cell's businesses were tested one by one.
                    removed: Whether the business was removed.
                    south: The southern edge in degrees.
                    time_zone: The time zone of the opening hours.
                    total: How many businesses are within the radius.
                    west: The western edge in degrees.
                    SearchNearbyExplainCell.businesses: How many businesses lie in the cell.
                    postBusinessesBatch.businesses: The businesses to add, in this order.
                    PUT /v1/businesses/{business_id}: It takes the answer of a GET as its body. Without category, \
                    the first of categories is the main one.
                    GET /v1/businesses/{business_id}/hours: A night is divided at midnight.
                    """);

    private PlacesGlossary() {}
}
