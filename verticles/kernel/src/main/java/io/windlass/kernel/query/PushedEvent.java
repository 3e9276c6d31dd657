package io.windlass.kernel.query;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Function;

/**
 * A committed event on its way to all streams. Used on the stream thread, which waits during {@link #complete}.
 *
 * @param <S> the state of the feature
 */
public interface PushedEvent<S> {
    Moment moment();

    /** Whether its rows are made off the loop, which at most gives it names. */
    default boolean hasTemplate() {
        return false;
    }

    /**
     * Takes the values that are cached; false if it also needs {@link #complete}. Called first, for many events in a
     * row, so that the processor's cache misses overlap.
     */
    boolean completeFromCache(Audience audience);

    /** Copies the values that {@code audience} needs from the committed rows, on the partition's loop. */
    void complete(S committed, Audience audience);

    /** The subjects whose streams may get rows, each once. */
    List<String> subjects();

    /** The rows for a stream of everything or of one of its subjects. Streams share the instances. */
    List<Row> rows(EventFilter<S> filter);

    /** The open streams. */
    interface Audience {
        /** Whether a stream has this {@link EventFilter#subject}. */
        boolean follows(String subject);

        boolean wantsBusinessEvents();

        boolean wantsLoggedEvents();

        /** Whether rows show what has happened since their event, as those of a page do. */
        boolean isPast();
    }

    /** A row without its cut, which differs between streams. */
    interface Row {
        /** Appends a JSON object, with the bytes that {@code json} makes of the same row of a page. */
        void write(Sink out, Function<Document, byte[]> json);
    }
}
