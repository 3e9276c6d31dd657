package io.windlass.kernel.partition.events;

import static io.windlass.kernel.feature.EncodedEvents.HEAD_BYTES;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.FastReplayFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Notice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Events as bytes inside a frame, one after the other. Little-endian.
 *
 * <pre>
 *    0        4      6   7   8
 *   +--------+------+---+---+----------------+
 *   | length | type | v | 0 | body           |
 *   +--------+------+---+---+----------------+
 *
 *   length  of head and body in bytes
 *   v       version of the body's layout
 * </pre>
 */
public final class EventCodec {
    private static final int VERSION_SHIFT = 16;

    private final Map<Integer, Known<?>> known = new HashMap<>();
    private final Map<Integer, Integer> newest = new HashMap<>();
    private final Map<Integer, Integer> formats = new HashMap<>();
    private final Map<Integer, String> names = new HashMap<>();
    private final Optional<Hosted<Formats>> formatState;
    final List<Hosted<?>> features;
    private int newestFormat;
    private Known<?> last;
    private int writtenType = -1;
    private int writtenVersion;

    /** The end of the event whose head was read last. */
    private int end;

    /** An event type of a feature of this partition. */
    private record Known<S>(Hosted<S> hosted, MessageType<Event<S>> type, Optional<FastReplayFeature<S>> fast) {
        Known(Hosted<S> hosted, MessageType<Event<S>> type) {
            this(
                    hosted,
                    type,
                    hosted.feature() instanceof FastReplayFeature<S> own ? Optional.of(own) : Optional.empty());
        }

        Found<S> read(Source source) {
            Event<S> event = type.read(source);
            return new Found<>(hosted, type.name(), event, event);
        }

        int shownType(Source body) {
            return fast.isEmpty() ? type.number() : fast.get().shownType(type, body);
        }

        boolean isOf(int number, int version) {
            return type.number() == number && type.version() == version;
        }
    }

    /**
     * An event that was read, with the feature it belongs to.
     *
     * @param hosted the feature
     * @param name the name of its type
     * @param event the event
     * @param stored the event as the log has it, see {@link Event#asShown}
     */
    public record Found<S>(Hosted<S> hosted, String name, Event<S> event, Event<S> stored) {
        /** The notices of the event for external systems. */
        public List<Notice> notices(Moment moment) {
            return event.notices(hosted.committed(), moment);
        }

        public List<Notice> noticesAfterHeir(Moment moment) {
            return event.noticesAfterHeir(hosted.committed(), moment);
        }

        public List<BusinessEvent> businessEvents(Moment moment) {
            return event.businessEvents(hosted.committed(), moment);
        }

        /** Applies it to the committed rows. */
        void replay(Moment moment) {
            event.evolve(hosted.committed(), moment);
        }
    }

    EventCodec(List<Hosted<?>> features, Optional<Hosted<Formats>> formatState) {
        this.formatState = formatState;
        this.features = features;
        features.forEach(this::learn);
    }

    /** Empty if the partition tracks no format. */
    public Optional<Hosted<Formats>> formats() {
        return formatState;
    }

    /** Follows the last event of a frame that was applied to the committed rows. */
    void endFrame(int events) {
        formatState.ifPresent(hosted -> hosted.committed().chain().endFrame(events));
    }

    /** Appends {@code event} to {@code sink}. */
    public void write(Event<?> event, Sink sink) {
        int start = sink.length();
        event.write(writeHead(event.type(), sink));
        writeLength(start, sink);
    }

    /** Appends the head of an event, without its length. Returns {@code sink}. */
    public Sink writeHead(int type, Sink sink) {
        return sink.u64((long) (type | newest(type) << VERSION_SHIFT) << Integer.SIZE);
    }

    /** Completes the head at {@code start}, behind which the body was written. */
    public static void writeLength(int start, Sink sink) {
        sink.u32At(start, sink.length() - start);
    }

    /** Whether the newest version of the event {@code type} exists in {@code format}. */
    public boolean isIn(int format, int type) {
        return newestFormat <= format || formats.get(type) <= format;
    }

    /** The newest version of {@code type}. Caches the last lookup, since types mostly repeat. */
    private int newest(int type) {
        if (type != writtenType) {
            Integer version = newest.get(type);
            Invariant.hold(version != null, "an event type is not declared by its feature");
            writtenType = type;
            writtenVersion = version;
        }
        return writtenVersion;
    }

    /** Reads the next event and advances past it. */
    public Found<?> read(Source source) {
        Found<?> event = head(source).read(source);
        Invariant.hold(source.position() == end, "an event has another length");
        return event;
    }

    /** Like {@link #read}, for readers of history: see {@link Event#asShown}. */
    public Found<?> readShown(Source source) {
        return shown(read(source));
    }

    private <S> Found<S> shown(Found<S> found) {
        Event<S> shown = found.stored.asShown();
        return shown.type() == found.stored.type()
                ? found
                : new Found<>(found.hosted, names.get(shown.type()), shown, found.stored);
    }

    /** Moves from the head of an event to its body and finds its {@link #end}. */
    private Known<?> head(Source source) {
        int start = source.position();
        end = start + Math.max(HEAD_BYTES, source.u32());
        int type = source.u16();
        int version = source.u8();
        source.u8();
        return known(type, version);
    }

    /** Peeks at the {@link Event#shownType} of the next event. */
    public int nextType(Source source) {
        int start = source.position();
        int type = head(source).shownType(source);
        source.position(start);
        return type;
    }

    /** Skips {@code count} events without decoding them. */
    public void skip(Source source, long count) {
        for (long i = 0; i < count; i++) {
            int start = source.position();
            source.position(start + Math.max(HEAD_BYTES, source.u32()));
        }
    }

    /** Finds an event type. Caches the last lookup, since types mostly repeat. */
    private Known<?> known(int type, int version) {
        if (last == null || !last.isOf(type, version)) {
            last = known.get(type | version << VERSION_SHIFT);
            Invariant.hold(last != null, "the log holds an event this build does not know");
        }
        return last;
    }

    private <S> void learn(Hosted<S> hosted) {
        for (MessageType<Event<S>> type : hosted.feature().events()) {
            int key = type.number() | type.version() << VERSION_SHIFT;
            Known<?> other = known.put(key, new Known<>(hosted, type));
            Invariant.hold(other == null, "two events have the number " + type.number());
            names.put(type.number(), type.name());
            newest.merge(type.number(), type.version(), Math::max);
            formats.merge(type.number(), type.format(), Math::max);
            newestFormat = Math.max(newestFormat, type.format());
        }
    }

    /** The ancestor of {@code partition}, or itself, that has logged the next frame for the committed rows. */
    int writer(int partition) {
        return Lineage.in(
                formatState.isEmpty()
                        ? 0
                        : formatState.get().committed().split().forks().generation(),
                partition);
    }
}
