/**
 * Holds reserve money for a later capture. This package places, captures, voids and expires them,
 * also across partitions and as legs of a group. Start with {@code PlaceHold}.
 */
package io.windlass.features.wallet.holds;
