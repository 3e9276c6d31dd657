package io.windlass.server.chaos.storm;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.windlass.server.chaos.storm.Protocol.Answer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends rounds of requests. When a round times out it closes its connection, and takes the next node. A request
 * without a useful answer goes back to the {@link Crowd}, for a retry. Used on the crowd's event loop.
 */
final class StormClient {
    /** The name of the handler behind which a {@link Protocol} adds its own. */
    static final String TLS = "tls";

    private final Crowd crowd;
    private final boolean stalls;
    private final Deque<Long> unanswered = new ArrayDeque<>();
    private Optional<Connection> connection = Optional.empty();
    private Optional<ScheduledFuture<?>> deadline = Optional.empty();
    private int node;
    private long roundNanos;
    private boolean hasFailed;

    StormClient(Crowd crowd, int node, boolean stalls) {
        this.crowd = crowd;
        this.node = node;
        this.stalls = stalls;
    }

    void beginRound() {
        unanswered.addAll(crowd.take());
        if (unanswered.isEmpty()) {
            disconnect();
            return;
        }
        roundNanos = System.nanoTime();
        hasFailed = false;
        setDeadline();
        if (connection.isPresent()) {
            connection.get().send();
        } else {
            connection = Optional.of(new Connection());
            crowd.connect(node, connection.get());
        }
    }

    private void setDeadline() {
        deadline.ifPresent(timer -> timer.cancel(false));
        deadline =
                Optional.of(crowd.loop().schedule(() -> giveUp("timeout"), crowd.timeoutNanos(), TimeUnit.NANOSECONDS));
    }

    /** Leaves at once, as a client whose user has had enough. */
    void stop() {
        deadline.ifPresent(timer -> timer.cancel(false));
        unanswered.forEach(crowd::retry);
        unanswered.clear();
        disconnect();
    }

    private void giveUp(String why) {
        boolean isInRound = !unanswered.isEmpty();
        crowd.failed(why, unanswered.size());
        stop();
        node++;
        if (isInRound) {
            crowd.next(this, roundNanos, true);
        }
    }

    private void disconnect() {
        Optional<Connection> old = connection;
        connection = Optional.empty();
        old.ifPresent(Connection::close);
    }

    private void answered(Answer answer) {
        long number = answer.number().orElseGet(unanswered::element);
        unanswered.remove(number);
        if (answer.isUseful()) {
            crowd.succeeded();
        } else {
            hasFailed = true;
            crowd.failed(answer.text(), 1);
            crowd.retry(number);
        }
        if (unanswered.isEmpty()) {
            deadline.ifPresent(timer -> timer.cancel(false));
            if (crowd.workload().habit() == Workload.Habit.RECONNECT) {
                disconnect();
            }
            crowd.next(this, roundNanos, hasFailed);
        }
    }

    /** One connection; it is ignored once the client has another. */
    final class Connection extends SimpleChannelInboundHandler<Object> {
        private Channel channel;
        private Protocol.Decoder decoder;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            channel = context.channel();
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            decoder = crowd.workload().protocol().open(context.pipeline(), this::send);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (stalls) {
                channel.config().setAutoRead(false);
            } else if (isCurrent()) {
                if (crowd.workload().habit() == Workload.Habit.STALL) {
                    setDeadline();
                }
                decoder.read(message).ifPresent(StormClient.this::answered);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            closed();
        }

        void closed() {
            if (isCurrent()) {
                giveUp("closed");
            }
        }

        private void send() {
            ByteBuf bytes = channel.alloc().buffer();
            unanswered.forEach(
                    number -> bytes.writeBytes(crowd.workload().request().apply(number)));
            var _ = channel.writeAndFlush(bytes);
        }

        /** Closes below TLS, whose farewell would wait for unsent requests. */
        private void close() {
            if (channel != null && channel.isOpen()) {
                var _ = channel.pipeline().firstContext().close();
            }
        }

        private boolean isCurrent() {
            return connection.equals(Optional.of(this));
        }
    }
}
