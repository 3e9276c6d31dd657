package io.windlass.edge.http.endpoint;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Sink;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.stream.PushedStream;
import io.windlass.edge.stream.StreamThread;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.EventFilter;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One client that follows events. It begins with a page, and is then pushed from the files or the ring. It stays with
 * pages on a node that lacks a partition. Used on the connection's loop.
 */
public final class EventFollower<S> {
    private static final Backoff BACKOFF = new Backoff(10, 320);
    private static final int UNAVAILABLE = 503;

    private final EndpointHandler<S> handler;
    private final ListPages pages;
    private final Optional<EventFilter<S>> filter;
    private final Output output;
    private final Context loop = Vertx.currentContext();
    private final PageTurns turns = PageTurns.here();
    private Runnable unmeasure = () -> {};
    private volatile String reached = "";
    private OptionalLong positionNanos = OptionalLong.empty();
    private volatile Optional<StreamThread<S>> thread = Optional.empty();
    private volatile Optional<PushedStream<S>> pushed = Optional.empty();
    private String query;
    private int emptyReads;
    private boolean hasEnded;

    /** The connection. It runs {@code then} when it is ready for more. */
    public interface Output {
        PushedStream.Framing framing();

        /** Begins the stream, whose first rows follow {@code cut}. */
        void open(String cut, Reply reply);

        void page(ListedRows page, Runnable then);

        /** Tells that the client has all events up to now. */
        void position(String cut);

        /** Sends pushed rows, which are overwritten after {@code then}. */
        void rows(Sink rows, Runnable then);

        /** Ends the stream. */
        void fail(Problem problem);
    }

    /** Creates a follower whose first page is that of {@code query}. */
    public EventFollower(EndpointHandler<S> handler, ListPages pages, String query, Output output) {
        this.handler = handler;
        this.pages = pages;
        this.query = query;
        this.output = output;
        this.filter = pages.filter(handler.call(), query);
    }

    public void begin() {
        read(() -> {});
    }

    /** Stops following; may be called again. */
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
            unmeasure.run();
            pushed.ifPresent(PushedStream::end);
            thread.ifPresent(StreamThread::close);
        }
    }

    private void read(Runnable onEnd) {
        if (hasEnded) {
            onEnd.run();
            return;
        }
        filter.ifPresent(this::followPartitions);
        pages.ask(
                query,
                (page, reply) -> {
                    onEnd.run();
                    send(() -> show(page, reply));
                },
                problem -> {
                    onEnd.run();
                    if (!reached.isEmpty() && isTransient(problem)) {
                        poll(false);
                    } else {
                        fail(problem);
                    }
                });
    }

    private void show(ListedRows page, Reply reply) {
        if (reached.isEmpty()) {
            reached = page.rows().isEmpty() ? page.cut() : ListPages.start(query);
            unmeasure = handler.shared()
                    .streams()
                    .measure(() -> thread.map(own ->
                                    own.lag(pushed.map(PushedStream::reached).orElse(reached)))
                            .orElse(0L));
            output.open(reached, reply);
        }
        if (!hasEnded) {
            output.page(page, () -> after(page));
        }
    }

    /** A split or an election passes. The client of a node that is out of sync should ask another node. */
    private static boolean isTransient(Problem problem) {
        return problem.status() == UNAVAILABLE && !problem.detail().equals(Unavailable.OUT_OF_SYNC.detail());
    }

    private void followPartitions(EventFilter<S> own) {
        Optional<StreamThread<S>> present = handler.streamThread();
        if (!present.equals(thread)) {
            thread.ifPresent(StreamThread::close);
            thread = present;
            thread.ifPresent(next -> next.open(own));
        }
    }

    private void after(ListedRows page) {
        if (hasEnded) {
            return;
        }
        advance(page.cut());
        if (!page.isWaiting() && (tryJoin() || (page.cursor().isPresent() && tryCatchUp()))) {
            return;
        }
        if (page.cursor().isPresent()) {
            turns.read(this::read);
            return;
        }
        if (positionNanos.isEmpty() || System.nanoTime() - positionNanos.getAsLong() > PushedStream.POSITION_NANOS) {
            positionNanos = OptionalLong.of(System.nanoTime());
            output.position(reached);
        }
        poll(!page.rows().isEmpty());
    }

    private void advance(String cut) {
        reached = cut;
        query = ListPages.following(query, cut);
    }

    private boolean tryJoin() {
        pushed = thread.flatMap(own -> own.join(filter.orElseThrow(), reached, new Pushes(false)));
        return pushed.isPresent();
    }

    private boolean tryCatchUp() {
        pushed = thread.flatMap(own -> own.catchUp(filter.orElseThrow(), reached, Optional.empty(), new Pushes(true)));
        return pushed.isPresent();
    }

    private void poll(boolean hadRows) {
        emptyReads = hadRows ? 0 : emptyReads + 1;
        turns.poll(BACKOFF.millis(emptyReads + 1), this::read);
    }

    private void send(Runnable write) {
        try {
            if (!pages.caller().isValid()) {
                fail(Gate.invalid(pages.caller()));
            } else if (!hasEnded) {
                write.run();
            }
        } catch (RuntimeException | Error bug) {
            InternalErrors.HTTP.add(bug);
            fail(Problem.FAILED);
        }
    }

    private void fail(Problem problem) {
        if (!hasEnded) {
            end();
            output.fail(problem);
        }
    }

    /** Carries the calls of the stream thread to the loop. */
    private final class Pushes implements PushedStream.Receiver {
        private final boolean isFromFiles;

        Pushes(boolean isFromFiles) {
            this.isFromFiles = isFromFiles;
        }

        @Override
        public PushedStream.Framing framing() {
            return output.framing();
        }

        @Override
        public void rows(Sink rows) {
            loop.runOnContext(nothing ->
                    turns.later(() -> send(() -> output.rows(rows, pushed.orElseThrow()::written))));
        }

        @Override
        public void behind(String cut) {
            loop.runOnContext(nothing -> {
                pushed = Optional.empty();
                advance(cut);
                if (!hasEnded && !(isFromFiles && tryJoin())) {
                    poll(true);
                }
            });
        }
    }
}
