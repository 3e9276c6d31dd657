package io.windlass.edge.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.vertx.core.Vertx;
import io.vertx.core.net.impl.VertxConnection;
import io.windlass.base.client.Await;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PausedInputTest {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void inputThatCameDuringAPauseIsReleasedWhenTheConnectionCloses() throws Exception {
        ByteBuf input = Unpooled.directBuffer().writeByte(1);
        CompletableFuture<Channel> paused = new CompletableFuture<>();
        int port = vertx.createHttpServer()
                .requestHandler(request -> {
                    VertxConnection connection = (VertxConnection) request.connection();
                    PausedInput.releaseAtClose(connection.channel());
                    // The second request of the same read pauses the connection.
                    vertx.runOnContext(later -> {
                        connection.channel().pipeline().fireChannelRead(new DefaultHttpContent(input));
                        paused.complete(connection.channel());
                    });
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();

        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".repeat(2).getBytes(StandardCharsets.US_ASCII));
            Channel channel = paused.join();
            assertEquals(1, input.refCnt());
            channel.pipeline().firstContext().close().sync();
        }

        Await.until(() -> input.refCnt() == 0);
    }
}
