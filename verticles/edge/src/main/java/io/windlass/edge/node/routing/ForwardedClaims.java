package io.windlass.edge.node.routing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.idempotency.KeyNote;
import io.windlass.kernel.packed.PackedCommands;
import java.util.HashMap;
import java.util.Map;

/** The claims of forwarded commands, by their places in the request; see {@link RequestHeader.Form#CLAIMS}. */
record ForwardedClaims(boolean areSingle, Map<Integer, KeyNote> notes) {
    /** The items of a batch share one claim. */
    static void write(PackedCommands<?> packed, int[] places, Sink sink) {
        int start = sink.u8(packed.areSingle() ? 1 : 0).claim(Integer.BYTES);
        int count = 0;
        for (int place = 0; place < (packed.areSingle() ? places.length : 1); place++) {
            if (packed.claims().orElseThrow().of(places[place]).orElse(null) instanceof KeyNote note) {
                note.write(sink.u32(place));
                count++;
            }
        }
        sink.u32At(start, count);
    }

    static ForwardedClaims read(Source source) {
        boolean areSingle = source.u8() != 0;
        Map<Integer, KeyNote> notes = new HashMap<>();
        for (int left = source.u32(); left > 0; left--) {
            notes.put(source.u32(), KeyNote.decode(source));
        }
        return new ForwardedClaims(areSingle, notes);
    }

    void giveTo(PackedCommands<?> packed) {
        notes.forEach(packed.claims().orElseThrow()::set);
    }
}
