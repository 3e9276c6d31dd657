package io.windlass.features.friends;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.signal.DeskAddress;
import io.windlass.kernel.signal.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Multicasts a signal: writes it once per desk, followed by that desk's recipients. */
final class Telling {
    private final Outbox<DeskAddress> out;
    private final Consumer<Sink> head;
    private final List<Part> parts = new ArrayList<>(2);

    private static final class Part {
        private final DeskAddress desk;
        private final Sink sink;
        private final int countAt;
        private int count;

        Part(DeskAddress desk, Sink sink, int countAt) {
            this.desk = desk;
            this.sink = sink;
            this.countAt = countAt;
        }
    }

    /** Starts a signal; {@code head} writes the part before the recipients. */
    Telling(Outbox<DeskAddress> out, Consumer<Sink> head) {
        this.out = out;
        this.head = head;
    }

    void to(Listener listener) {
        Part part = part(listener.desk());
        part.sink.u32(listener.client());
        part.count++;
    }

    /** Completes the signal. */
    void end() {
        for (Part part : parts) {
            part.sink.u32At(part.countAt, part.count);
        }
    }

    private Part part(DeskAddress desk) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).desk.equals(desk)) {
                return parts.get(i);
            }
        }
        Sink sink = out.to(desk);
        head.accept(sink);
        Part part = new Part(desk, sink, sink.length());
        sink.u32(0);
        parts.add(part);
        return part;
    }
}
