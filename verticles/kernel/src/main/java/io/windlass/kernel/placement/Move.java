package io.windlass.kernel.placement;

import java.util.Optional;
import java.util.OptionalInt;

/**
 * A replica that has to move.
 *
 * @param from the node that loses it; empty if the partition gets one replica more
 * @param to the node that gets it; empty if the partition keeps one replica less
 * @param percent the share of the log's entries that the new replica has; empty before it begins
 * @param isSwitchedOff whether it waits until every node has switched its group on
 */
public record Move(
        int partition, Optional<String> from, Optional<String> to, OptionalInt percent, boolean isSwitchedOff) {}
