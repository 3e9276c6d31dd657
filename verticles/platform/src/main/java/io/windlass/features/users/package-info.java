/**
 * End users across all systems: their sign-out and rate, and the export and erasure of their data.
 *
 * <p>The records live in the lowest partition of {@code money}. Its log is kept for ever, so names are hashed.
 */
package io.windlass.features.users;
