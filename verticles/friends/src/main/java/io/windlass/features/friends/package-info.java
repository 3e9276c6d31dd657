/**
 * Nearby friends: profiles, friendships and live locations.
 *
 * <p>Profiles and friendships are rows ({@code Friends}), changed through the log. The partition of
 * the user with the lower id owns a {@code Friendship} and copies it to the other user's partition.
 *
 * <p>Locations bypass the log and travel as signals ({@code Signal}). Each event loop has a {@code
 * LiveDesk} with one {@code LiveSession} per client. A desk sends a location to the {@code
 * PositionView} of the user's partition, which adds it to the history and forwards it to the desks
 * of subscribed friends.
 */
package io.windlass.features.friends;
