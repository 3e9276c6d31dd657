package io.windlass.features.friends;

import io.windlass.kernel.field.Glossary;

/** The OpenAPI descriptions of the request and response fields of nearby friends. */
final class FriendsGlossary {
    static final Glossary GLOSSARY = Glossary.of("""
                    accepted: The number of locations accepted.
                    accuracy_m: The accuracy of the position in metres.
                    coordinates: The longitude and latitude in degrees.
                    distance_m: The distance between user and friend in metres.
                    expires_at: The time when the user stops sharing; null for never.
                    features: The positions, oldest first.
                    friend_id: The id of the friend.
                    friends: The friends within the radius.
                    friendships: The friendships, as the user has set them.
                    latitude: The latitude in degrees, north is positive.
                    locations: The positions.
                    longitude: The longitude in degrees, east is positive.
                    metadata: Application-defined strings stored with the user.
                    name: The display name.
                    next_cursor: The cursor of the next page; null on the last page.
                    next_from: The start time of the next page; null on the last page.
                    precision: The precision with which the friend sees the position.
                    time: The time when the user was there.
                    type: The type of the object in GeoJSON.
                    updated_at: The time of the friend's last position.
                    user: The id of the user.
                    users: The users, by id.
                    user_id: The id of the user.
                    ?miles: The radius; 5 by default.
                    POST /v1/locations: A negative or null accuracy_m counts as unknown.
                    GET /v1/friends/live: Sending a location needs the right to write. A node that stops closes the \
                    WebSocket with the code 1012 and a retry delay.
                    POST /v1/users/{user_id}/friends/{friend_id}/share: It sets only the user's side, whoever sends \
                    it. After an expiry, expires_at alone leaves the precision off.
                    GET /v1/users/{user_id}/locations: A new replica answers 503 until it has fetched the history.
                    """);

    private FriendsGlossary() {}
}
