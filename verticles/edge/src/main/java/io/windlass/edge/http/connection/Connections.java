package io.windlass.edge.http.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.UserStreams;
import io.windlass.edge.http.handler.HttpGate;
import io.windlass.edge.http.handler.Refusals;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.listener.ConnectionBounds;
import io.windlass.edge.listener.OpenConnections;
import io.windlass.edge.listener.PausedInput;
import io.windlass.edge.listener.SlowClients;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Unavailable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Enforces the connection limits and timeouts of one HTTP server.
 *
 * <pre>
 *   opened --header--> request --body--> served --answer--> idle --header--> request ...
 *     |times.header      |times.body + 1 s a KiB             |times.idle
 *     \--> closed        \--> 408, closed                    \--> closed
 * </pre>
 *
 * <p>A client that pipelines requests must read the responses. Until it does, its input is not
 * read, and it is closed as idle after {@code times.idle}. So is the client of a stream that reads
 * nothing.
 *
 * <p>The minimum body rate follows Apache's mod_reqtimeout. Timeouts are checked by a periodic
 * sweep rather than a timer per request. Used on the server's loop.
 */
public final class Connections {
    private static final int BYTES_PER_SECOND_MIN = 1_024;
    private static final int CHECKS_PER_TIMEOUT = 4;
    private static final long CHECK_MILLIS_MAX = 500;
    private static final int PINGS_PER_TIMEOUT = 3;
    private static final long UNSENT_BYTES_MAX = 64 << 10;

    private static final Problem NO_ROOM = Problem.of(new Unavailable(
            Unavailable.Reason.OVERLOADED, "too many open connections for another stream: try again, or another node"));
    private static final Problem TOO_MANY_OF_USER = new Problem(
            ProblemKind.RATE_LIMITED,
            "this user has " + UserStreams.MAX + " streams and downloads open: close one",
            out -> {},
            1);

    private final Map<HttpConnection, State> states = new HashMap<>();
    private final Map<TextSocket, SocketLease> sockets = new HashMap<>();
    private final OpenConnections open;
    private final UserStreams users;
    private final ConnectionBounds bounds;
    private final HttpTimes times;
    private final Callers callers;

    /**
     * @param open the connection count of all servers of the node
     * @param sizes the limits beyond which new connections are closed
     * @param callers knows the tokens that renew a connection
     */
    public Connections(OpenConnections open, UserStreams users, HttpSizes sizes, HttpTimes times, Callers callers) {
        this.open = open;
        this.users = users;
        this.bounds = sizes.bounds();
        this.times = times;
        this.callers = callers;
    }

    private static final class State {
        private Optional<HttpServerRequest> request = Optional.empty();
        private final String address;
        private Runnable endStream = () -> {};
        private boolean isIdle;
        private long sinceNanos;
        private final OutputProgress progress = new OutputProgress();

        State(String address, long openedNanos) {
            this.address = address;
            sinceNanos = openedNanos;
        }

        void endStream() {
            endStream.run();
            endStream = () -> {};
        }
    }

    /** Keeps the kernel from taking megabytes that a client has yet to read. Other transports than epoll ignore it. */
    public static void limitUnsent(Channel channel) {
        if (channel.isOpen()) {
            channel.config().setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX);
        }
    }

    public void opened(HttpConnection connection) {
        PausedInput.releaseAtClose(HttpGate.channel(connection));
        connection.closeHandler(gone -> closed(connection));
        String address = connection.remoteAddress().hostAddress();
        states.put(connection, new State(address, System.nanoTime()));
        if (!open.opened(address, bounds)) {
            connection.close();
        }
    }

    /** Called when the headers of a request have arrived. */
    public void asked(HttpServerRequest request, long nanos) {
        State state = states.get(request.connection());
        if (state != null) {
            state.endStream();
            state.request = Optional.of(request);
            state.isIdle = false;
            state.sinceNanos = nanos;
        }
    }

    /** Admits a WebSocket or an event stream of a known caller, or returns its refusal. */
    public Optional<Problem> admitStream(HttpServerRequest request) {
        if (!open.isWithin(request.connection().remoteAddress().hostAddress(), bounds.ofStreams())) {
            Shed.CONNECTIONS.add();
            return Optional.of(NO_ROOM);
        }
        return admitDownload(request);
    }

    /** Counts a response for its user until it ends, or returns its refusal. */
    public Optional<Problem> admitDownload(HttpServerRequest request) {
        State state = states.get(request.connection());
        Optional<Caller> caller = HttpGate.callerOf(request.connection());
        if (state == null || caller.isEmpty()) {
            return Optional.empty();
        }
        Optional<Runnable> end = users.tryOpen(caller.get());
        if (end.isEmpty()) {
            Shed.USER_STREAMS.add();
            return Optional.of(TOO_MANY_OF_USER);
        }
        state.endStream = end.get();
        return Optional.empty();
    }

    /** The interval at which {@link #look} has to be called, in milliseconds. */
    public long lookMillis() {
        Duration shortest = times.header();
        for (Duration time : new Duration[] {times.body(), times.idle()}) {
            shortest = time.compareTo(shortest) < 0 ? time : shortest;
        }
        return Math.max(1, Math.min(CHECK_MILLIS_MAX, shortest.toMillis() / CHECKS_PER_TIMEOUT));
    }

    /** Closes connections that have timed out, and streams whose credentials have ended. */
    public void look(long nowNanos) {
        for (Map.Entry<HttpConnection, State> entry : new ArrayList<>(states.entrySet())) {
            look(entry.getKey(), entry.getValue(), nowNanos);
        }
        sockets.values().stream().filter(SocketLease::hasEnded).toList().forEach(SocketLease::end);
    }

    private void look(HttpConnection connection, State state, long nowNanos) {
        long waited = nowNanos - state.sinceNanos;
        if (state.request.isEmpty()) {
            closeAfter(times.header(), waited, connection);
            return;
        }
        HttpServerRequest request = state.request.get();
        if (isStreamWithoutRight(request)) {
            EventStream.endOn(connection);
            close(connection);
        } else if (!request.isEnded()) {
            Duration rate = Duration.ofSeconds(request.bytesRead() / BYTES_PER_SECOND_MIN);
            if (waited > times.body().plus(rate).toNanos()) {
                refuse(request);
            }
        } else if (state.isIdle) {
            closeAfter(times.idle(), waited, connection);
        } else if (request.response().ended()) {
            state.endStream();
            state.isIdle = true;
            state.sinceNanos = nowNanos;
        } else {
            closeAfter(times.idle(), state.progress.stalledNanos(HttpGate.channel(connection), nowNanos), connection);
        }
    }

    private boolean isStreamWithoutRight(HttpServerRequest request) {
        if (!request.response().headWritten() || request.response().ended()) {
            return false;
        }
        Optional<Caller> caller = HttpGate.callerOf(request.connection());
        caller.ifPresent(callers.renewals()::apply);
        return caller.isPresent() && !caller.get().isValid();
    }

    private static void closeAfter(Duration limit, long waited, HttpConnection connection) {
        if (waited > limit.toNanos()) {
            close(connection);
        }
    }

    private static void close(HttpConnection connection) {
        Channel channel = HttpGate.channel(connection);
        ChannelOutboundBuffer unread = channel.unsafe().outboundBuffer();
        if (unread == null || unread.isEmpty()) {
            connection.close();
        } else {
            SlowClients.close(channel);
        }
    }

    private static void refuse(HttpServerRequest request) {
        if (!request.response().ended()) {
            Responder.send(request.response(), Refusals.ofSlowBody(request));
        }
        request.connection().close();
    }

    /**
     * Upgrades a request to a WebSocket. The HTTP timeouts then no longer apply, and Vert.x no
     * longer calls the HTTP connection's close handler. Vert.x closes the socket if not even a pong
     * arrives within the idle timeout.
     *
     * @param queueBytes the unwritten bytes above which the socket is full
     */
    public void upgrade(HttpServerRequest request, int queueBytes, Consumer<TextSocket> onOpen) {
        State state = states.remove(request.connection());
        Channel channel = HttpGate.channel(request.connection());
        if (state != null) {
            // The listener must not keep the state, which refers to the whole HTTP connection.
            String address = state.address;
            Runnable endStream = state.endStream;
            channel.closeFuture().addListener(gone -> {
                endStream.run();
                open.closed(address);
            });
        }
        limitUnsent(channel);
        channel.pipeline().addFirst(new Silence(times.idle()));
        Optional<Caller> caller = HttpGate.callerOf(request.connection());
        request.toWebSocket()
                .map(socket -> keep(new TextSocket(socket, channel, queueBytes), channel, caller))
                .onSuccess(onOpen::accept)
                .onFailure(trouble -> request.connection().close());
    }

    /** A client that is still reading what lies before a ping cannot have answered it. */
    private static final class Silence extends IdleStateHandler {
        private final OutputProgress progress = new OutputProgress();

        Silence(Duration limit) {
            super(limit.toNanos(), 0, 0, TimeUnit.NANOSECONDS);
        }

        @Override
        protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) throws Exception {
            ChannelOutboundBuffer unread = context.channel().unsafe().outboundBuffer();
            if (unread == null || unread.isEmpty() || progress.stalledNanos(context.channel(), System.nanoTime()) > 0) {
                super.channelIdle(context, event);
            }
        }
    }

    /** Pings a socket for as long as it is open. */
    private TextSocket keep(TextSocket socket, Channel channel, Optional<Caller> caller) {
        FinishedHandshake.release(channel);
        long millis = Math.min(
                PushConnection.HEARTBEAT_MILLIS, Math.max(1, times.idle().toMillis() / PINGS_PER_TIMEOUT));
        var pings = channel.eventLoop().scheduleAtFixedRate(socket::ping, millis, millis, TimeUnit.MILLISECONDS);
        SocketLease lease = new SocketLease(socket, caller, callers);
        socket.intercept(lease::takes);
        sockets.put(socket, lease);
        channel.closeFuture().addListener(gone -> {
            pings.cancel(false);
            sockets.remove(socket);
        });
        return socket;
    }

    /** Closes all WebSockets with the status "going away". */
    public void leave() {
        new ArrayList<>(sockets.keySet())
                .forEach(socket -> socket.close(TextSocket.CloseCode.GOING_AWAY, "the node stops"));
    }

    private void closed(HttpConnection connection) {
        State state = states.remove(connection);
        if (state != null) {
            state.endStream();
            open.closed(state.address);
        }
    }
}
