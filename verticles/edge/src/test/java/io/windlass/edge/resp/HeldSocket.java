package io.windlass.edge.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.SocketAddress;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A Vert.x socket without a client. Data that arrives during a pause is delivered within the call
 * that resumes it.
 */
final class HeldSocket {
    private final Deque<ByteBuf> pending = new ArrayDeque<>();
    private Handler<Object> receiver = message -> {};
    private boolean isHanding;
    private int written;
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Deque<Promise<Void>> unread = new ArrayDeque<>();
    private boolean isReading = true;

    HeldSocket() {
        channel.pipeline().addLast(new ChannelDuplexHandler() {
            @Override
            public void read(ChannelHandlerContext context) {
                handOver();
            }
        });
    }

    /** The client closes the socket, which delivers all its bytes, also during a pause. */
    void leave() {
        while (!pending.isEmpty()) {
            receiver.handle(pending.remove());
        }
    }

    /** As a connection sees it. */
    NetSocketInternal socket() {
        return (NetSocketInternal) Proxy.newProxyInstance(
                HeldSocket.class.getClassLoader(),
                new Class<?>[] {NetSocketInternal.class},
                (proxy, method, arguments) -> call(proxy, method.getName(), arguments));
    }

    /** The client sends this. */
    void come(String text) {
        pending.add(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1));
        handOver();
    }

    /** The client reads nothing from now on. */
    void stopReading() {
        isReading = false;
    }

    /** The client reads everything that waits for it. */
    void readAll() {
        while (!unread.isEmpty()) {
            unread.remove().complete();
        }
    }

    /** Whether the connection was closed without waiting for the client. */
    boolean isCut() {
        return !channel.isOpen();
    }

    /** The number of lines that were sent to the client. */
    int written() {
        return written;
    }

    @SuppressWarnings("unchecked")
    private Object call(Object socket, String name, Object... arguments) {
        switch (name) {
            case "messageHandler" -> receiver = (Handler<Object>) arguments[0];
            case "writeMessage" -> {
                ByteBuf bytes = (ByteBuf) arguments[0];
                String text = bytes.toString(StandardCharsets.ISO_8859_1);
                written += (int) text.chars().filter(one -> one == '\n').count();
                bytes.release();
                if (isReading) {
                    return Future.succeededFuture();
                }
                Promise<Void> read = Promise.promise();
                unread.add(read);
                return read.future();
            }
            case "close" -> {
                return Future.succeededFuture();
            }
            case "remoteAddress" -> {
                return SocketAddress.inetSocketAddress(1, "127.0.0.1");
            }
            case "channelHandlerContext" -> {
                return channel.pipeline().firstContext();
            }
            default -> {}
        }
        return socket;
    }

    private void handOver() {
        if (isHanding) {
            return;
        }
        isHanding = true;
        while (channel.config().isAutoRead() && !pending.isEmpty()) {
            receiver.handle(pending.remove());
        }
        isHanding = false;
    }
}
