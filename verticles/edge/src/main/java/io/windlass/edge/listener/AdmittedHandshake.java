package io.windlass.edge.listener;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Future;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.edge.overload.WorkQueue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * The server's side of a TLS connection, whose handshake is admitted by a {@link WorkQueue}. An engine hands out a task
 * before any cryptography, so a connection that is shed has cost none, and one that waits for its client holds no
 * thread.
 *
 * <p>The JDK's engine computes in that task. BoringSSL computes on the event loop right after it, so the task keeps its
 * thread until then: a turn of the loop has a few handshakes at most.
 */
final class AdmittedHandshake extends SslHandler {
    /** Waiting costs nothing, and a large pool of connections needs seconds on one processor. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** BoringSSL is several times as fast, and loads on Linux on x86-64. */
    private static final SslProvider PROVIDER = OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;

    private static final int ON_LOOPS_MAX = 8;

    /** Serves all client ports, since they share the processors. The JDK's engine gets half of those. */
    private static final WorkQueue QUEUE = new WorkQueue(
            "tls-handshakes",
            PROVIDER == SslProvider.JDK ? Math.max(1, Runtime.getRuntime().availableProcessors() / 2) : ON_LOOPS_MAX,
            PATIENCE,
            Shed.HANDSHAKES);

    /** A silent client never reaches the queue, and a connection counts towards its limits only after the handshake. */
    private static final TaskLimit UNFINISHED = new TaskLimit(16_384);

    /** Netty buffers all that arrives while a task waits. No client has this much to say before the server's hello. */
    private static final int EARLY_BYTES_MAX = 64 << 10;

    private final Steps steps;
    private final TaskLimit unfinished;

    private AdmittedHandshake(SSLEngine engine, Steps steps, TaskLimit unfinished) {
        super(engine, steps);
        this.steps = steps;
        this.unfinished = unfinished;
    }

    /** The options that give a Vert.x server this handler. */
    static JdkSSLEngineOptions options() {
        return options(QUEUE, UNFINISHED, PROVIDER);
    }

    static JdkSSLEngineOptions options(WorkQueue queue, TaskLimit unfinished, SslProvider provider) {
        return new JdkSSLEngineOptions() {
            @Override
            public JdkSSLEngineOptions copy() {
                return this;
            }

            @Override
            public SslContextFactory sslContextFactory() {
                return new DefaultSslContextFactory(provider, true) {
                    @Override
                    public SslContext create() throws SSLException {
                        return new AdmittingContext(super.create(), queue, unfinished);
                    }
                };
            }
        };
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        steps.context = context;
        super.handlerAdded(context);
        Supplier<Future<Void>> handshake = () -> Future.future(ended -> {
            var _ = handshakeFuture().addListener(any -> ended.complete());
        });
        if (unfinished.tryStart(handshake).isEmpty()) {
            Shed.HANDSHAKES.add();
            steps.close();
        }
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
        private final boolean isComputedOnLoop;
        private ChannelHandlerContext context;
        private volatile boolean hasBegun;

        Steps(WorkQueue queue, boolean isComputedOnLoop) {
            this.queue = queue;
            this.isComputedOnLoop = isComputedOnLoop;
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
            if (isComputedOnLoop) {
                context.executor().submit(() -> {}).awaitUninterruptibly();
            }
        }

        /** Closes the socket below TLS, whose own farewell would wait for the task. */
        void close() {
            var _ = context.close();
        }
    }

    private static final class AdmittingContext extends DelegatingSslContext {
        private final WorkQueue queue;
        private final TaskLimit unfinished;

        AdmittingContext(SslContext plain, WorkQueue queue, TaskLimit unfinished) {
            super(plain);
            this.queue = queue;
            this.unfinished = unfinished;
        }

        private SslHandler handler(SSLEngine engine) {
            return new AdmittedHandshake(
                    engine, new Steps(queue, engine instanceof ReferenceCountedOpenSslEngine), unfinished);
        }

        @Override
        protected void initEngine(SSLEngine engine) {}

        @Override
        protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor ignored) {
            return handler(newEngine(allocator));
        }

        @Override
        protected SslHandler newHandler(
                ByteBufAllocator allocator, String host, int port, boolean startTls, Executor ignored) {
            return handler(newEngine(allocator, host, port));
        }
    }
}
