package io.windlass.features.friends;

import io.windlass.features.friends.state.Precision;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.Optional;

/** A friendship from the perspective of one of its users. */
record FriendDocument(
        @Property(value = "The user.", example = "u1") String userId,
        @Property(value = "The friend.", example = "u2") String friendId,

        @Property("The precision with which the friend sees the user's location.")
        Precision precision,

        @Property(
                value = "The time when the user stops sharing with the friend.",
                example = "2027-03-01T00:00:00.000000000Z")
        Optional<Long> expiresAtNanos)
        implements RecordDocument {}
