package io.windlass.kernel.partition;

import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.KeyClaims;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Rows;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Logs the {@link KeyClaim}s of a {@link PackedRun}. Those of a group go into the frame just before the group is
 * decided, so a key takes no commit of its own. A command whose key has a note is not decided.
 */
final class RunClaims {
    /** The room for a note, and again for its command. */
    static final int EVENT_BYTES = 4 << 10;

    private final Hosted<Rows<long[]>> notes;
    private final PackedCommands<?> packed;
    private final KeyClaims claims;

    /** The commands before this place have their notes. */
    private int claimed;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    RunClaims(Hosted<Rows<long[]>> notes, PackedCommands<?> packed) {
        this.notes = notes;
        this.packed = packed;
        this.claims = packed.claims().orElseThrow();
    }

    int claimed() {
        return claimed;
    }

    /** Declares the rows of the keys for the commands at these places. */
    void touch(int[] places, int from, int to) {
        for (int place = from; place < (packed.areSingle() ? to : from + 1); place++) {
            Optional<KeyClaim> claim = claims.of(places[place]);
            touched += claim.isPresent() ? claim.get().touch(notes.decided()) : 0;
        }
    }

    /** Logs their notes, moves the commands that get none to the front, and returns the place behind those. */
    int claim(int[] places, int from, int to, FrameBuilder builder) {
        if (!packed.areSingle()) {
            claimed = places.length;
            return log(places[from], builder) ? from : places.length;
        }
        int refused = from;
        for (int place = from; place < to; place++) {
            int index = places[place];
            if (!log(index, builder)) {
                System.arraycopy(places, refused, places, refused + 1, place - refused);
                places[refused++] = index;
            }
        }
        claimed = to;
        return refused;
    }

    private boolean log(int index, FrameBuilder builder) {
        Optional<KeyClaim> claim = claims.of(index);
        if (claim.isEmpty()) {
            return true;
        }
        Moment moment = builder.next();
        Optional<Event<Rows<long[]>>> note;
        try {
            note = claim.get().ifFirst(notes.decided()).filter(builder::add);
        } catch (UncheckedIOException damage) {
            // The claim that follows alone reports it.
            return false;
        }
        note.ifPresent(event -> event.evolve(notes.decided(), moment));
        return note.isPresent();
    }
}
