package io.windlass.edge.listener;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.WorkQueue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The server's side of a TLS connection, whose handshake computes in a {@link WorkQueue}. The JDK's engine hands out
 * all cryptography of a handshake as tasks, so a connection that is shed has cost none, and one that waits for its
 * client holds no thread.
 */
final class AdmittedHandshake extends SslHandler {
    /** Waiting costs nothing, and a large pool of connections needs seconds on one processor. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Serves all client ports, since they share the processors. Half of those are left to the other work. */
    static final WorkQueue QUEUE = new WorkQueue(
            "tls-handshakes", Math.max(1, Runtime.getRuntime().availableProcessors() / 2), PATIENCE, Shed.HANDSHAKES);

    /** Netty buffers all that arrives while a task waits. No client has this much to say before the server's hello. */
    private static final int EARLY_BYTES_MAX = 64 << 10;

    private final Steps steps;

    private AdmittedHandshake(SSLEngine engine, Steps steps) {
        super(engine, steps);
        this.steps = steps;
    }

    /** The options that give a Vert.x server this handler. */
    static JdkSSLEngineOptions options(WorkQueue queue) {
        return new JdkSSLEngineOptions() {
            @Override
            public JdkSSLEngineOptions copy() {
                return this;
            }

            @Override
            public SslContextFactory sslContextFactory() {
                return new DefaultSslContextFactory(SslProvider.JDK, false) {
                    @Override
                    public SslContext create() throws SSLException {
                        return new AdmittingContext(super.create(), queue);
                    }
                };
            }
        };
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        steps.context = context;
        super.handlerAdded(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (!steps.hasBegun && message instanceof ByteBuf bytes && actualReadableBytes() > EARLY_BYTES_MAX) {
            bytes.release();
            steps.close();
        } else {
            super.channelRead(context, message);
        }
    }

    /** Runs the tasks of one connection. */
    private static final class Steps implements Executor {
        private final WorkQueue queue;
        private ChannelHandlerContext context;
        private volatile boolean hasBegun;

        Steps(WorkQueue queue) {
            this.queue = queue;
        }

        @Override
        public void execute(Runnable task) {
            if (hasBegun) {
                queue.proceed(task);
                return;
            }
            Object address = ((InetSocketAddress) context.channel().remoteAddress()).getAddress();
            queue.admit(context.channel(), address, () -> begin(task), this::close);
        }

        private void begin(Runnable task) {
            hasBegun = true;
            task.run();
        }

        /** Closes the socket below TLS, whose own farewell would wait for the task. */
        void close() {
            var unused = context.close();
        }
    }

    private static final class AdmittingContext extends DelegatingSslContext {
        private final WorkQueue queue;

        AdmittingContext(SslContext plain, WorkQueue queue) {
            super(plain);
            this.queue = queue;
        }

        @Override
        protected void initEngine(SSLEngine engine) {}

        @Override
        protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor ignored) {
            return new AdmittedHandshake(newEngine(allocator), new Steps(queue));
        }

        @Override
        protected SslHandler newHandler(
                ByteBufAllocator allocator, String host, int port, boolean startTls, Executor ignored) {
            return new AdmittedHandshake(newEngine(allocator, host, port), new Steps(queue));
        }
    }
}
