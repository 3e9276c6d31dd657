package io.windlass.edge.http.endpoint;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.windlass.base.retry.Backoff;
import io.windlass.base.wire.Sink;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.EndpointCall;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.Problem;
import io.windlass.edge.stream.PushedStream;
import io.windlass.edge.stream.StreamThread;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.EventFilter;
import java.util.Optional;

/**
 * One client that follows events. It reads pages until the stream thread has all events after its cut, and again
 * whenever it falls behind. It stays with pages on a node that lacks a partition. Used on the connection's loop.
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
    private Optional<StreamThread<S>> thread = Optional.empty();
    private Optional<PushedStream<S>> pushed = Optional.empty();
    private String query;
    private int emptyReads;
    private boolean hasEnded;

    /** The connection. It runs {@code then} when it is ready for more. */
    public interface Output {
        /** See {@link PushedStream.Receiver#isServerSent}. */
        boolean isServerSent();

        void page(ListedRows page, Reply reply, Runnable then);

        /** Sends pushed rows, which are overwritten after {@code then}. */
        void rows(Sink rows, Runnable then);

        /** Whether the client has been told that its stream is open. */
        boolean isOpen();

        /** Ends the stream. */
        void fail(Problem problem);
    }

    /** Creates a follower whose first page is that of {@code query}. */
    public EventFollower(EndpointHandler<S> handler, ListPages pages, String query, Output output) {
        this.handler = handler;
        this.pages = pages;
        this.query = query;
        this.output = output;
        this.filter = pages.read(query) instanceof Read.Good<Request> good
                ? filter(handler.call(), good.value())
                : Optional.empty();
    }

    /** Only pages confirm the leader, and hide members from a caller. */
    private static <S> Optional<EventFilter<S>> filter(EndpointCall<S> call, Request request) {
        if (Freshness.of(request).isStrong() || !call.permission().mayRead(request)) {
            return Optional.empty();
        }
        Read<? extends Verb.Asking<S>> read =
                ((Verb.Ask<S>) call.endpoint().verb()).reader().read(request);
        return read instanceof Read.Good<? extends Verb.Asking<S>> good
                ? good.value().filter()
                : Optional.empty();
    }

    public void begin() {
        read(() -> {});
    }

    /** Stops following; may be called again. */
    public void end() {
        if (!hasEnded) {
            hasEnded = true;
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
                    send(() -> output.page(page, reply, () -> after(page)));
                },
                problem -> {
                    onEnd.run();
                    if (output.isOpen() && isTransient(problem)) {
                        poll(false);
                    } else {
                        fail(problem);
                    }
                });
    }

    /** A split or an election passes. The client of a node that is out of sync should ask another node. */
    private static boolean isTransient(Problem problem) {
        return problem.status() == UNAVAILABLE && !problem.detail().equals(Unavailable.OUT_OF_SYNC.detail());
    }

    private void followPartitions(EventFilter<S> own) {
        Optional<StreamThread<S>> present = handler.shared()
                .streams()
                .of(handler.call().feature(), handler.call().service(), handler.replies());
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
        query = ListPages.following(query, page.cut());
        pushed = thread.filter(any -> !page.isWaiting())
                .flatMap(own -> own.join(filter.orElseThrow(), page.cut(), new Pushes()));
        if (pushed.isPresent()) {
            return;
        }
        if (page.cursor().isPresent()) {
            turns.read(this::read);
        } else {
            poll(!page.rows().isEmpty());
        }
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
        @Override
        public boolean isServerSent() {
            return output.isServerSent();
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
                query = ListPages.following(query, cut);
                poll(true);
            });
        }
    }
}
