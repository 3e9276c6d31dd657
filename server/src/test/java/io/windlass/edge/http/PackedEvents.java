package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.packed.PackedItems;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.HexFormat;
import java.util.Optional;

/** Checks that the log gets the same bytes for a packed command as for its record. */
final class PackedEvents {

    private PackedEvents() {}

    /** Returns whether the command takes the packed path. */
    static <S> boolean compare(PackedCommands<S> commands, int index, S state) {

        Moment moment = new Moment(1, 1, 0);
        commands.touchBehind(state, index);
        Optional<String> packed = commands.usual(state, index, moment).map(PackedEvents::bytes);
        if (packed.isPresent()) {
            Outcome<S> outcome = ((PackedItems<S>) commands).command(index).decide(state, moment);
            assertEquals(bytes(((Outcome.Logged<S>) outcome).events().get(0)), packed.get());
        }
        return packed.isPresent();
    }

    private static String bytes(Event<?> event) {
        Sink sink = new Sink(0).u16(event.type());
        event.write(sink);
        return HexFormat.of().formatHex(sink.toBytes());
    }
}
