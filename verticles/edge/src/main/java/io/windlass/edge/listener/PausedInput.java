package io.windlass.edge.listener;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.net.impl.VertxConnection;
import io.vertx.core.net.impl.VertxHandler;
import java.lang.reflect.Field;
import java.util.Deque;

/**
 * Frees the input that a paused HTTP connection holds when it closes.
 *
 * <p>Netty reads all that a leaving client has sent, also from a paused socket. Vert.x queues those buffers, and never
 * releases them. It has no method to reach them; if a new version renames the field, every test of a port fails.
 */
@ChannelHandler.Sharable
public final class PausedInput extends ChannelInboundHandlerAdapter {
    private static final Field PENDING = pendingField();
    private static final PausedInput HANDLER = new PausedInput();

    private PausedInput() {
        super();
    }

    /** Call for each connection of an HTTP server. */
    public static void releaseAtClose(Channel channel) {
        channel.pipeline().addFirst(HANDLER);
    }

    @Override
    public void channelUnregistered(ChannelHandlerContext context) throws IllegalAccessException {
        VertxHandler<?> handler = context.pipeline().get(VertxHandler.class);
        if (handler != null && PENDING.get(handler.getConnection()) instanceof Deque<?> pending) {
            while (!pending.isEmpty()) {
                ReferenceCountUtil.release(pending.remove());
            }
        }
        context.fireChannelUnregistered();
    }

    private static Field pendingField() {
        try {
            Field field = VertxConnection.class.getDeclaredField("pending");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("this version of Vert.x has no pending", e);
        }
    }
}
