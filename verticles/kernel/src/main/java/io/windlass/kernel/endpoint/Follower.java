package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.Watcher;
import java.util.List;

/**
 * A watcher that reads its updates by long polling, from the log or from several partitions. Its
 * methods are called on the client's loop.
 *
 * @param <S> the state of the feature
 */
public interface Follower<S> extends Watcher<S> {
    /** The steps that fetch and buffer the next updates, waiting for a while if there are none. */
    Plan<S> next();

    /** Returns the buffered updates, each only once. */
    List<Document> found();

    @Override
    default List<Document> news(S committed) {
        return found();
    }

    /** The pause between two polls, in which changes are coalesced. */
    default long pauseMillis() {
        return 0;
    }
}
