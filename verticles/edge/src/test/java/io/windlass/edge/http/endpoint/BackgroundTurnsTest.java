package io.windlass.edge.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BackgroundTurnsTest {
    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<Socket> client = new CompletableFuture<>();
    private final CompletableFuture<Integer> tasksBeforeRead = new CompletableFuture<>();
    private int tasks;

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aRequestIsReadWhileTasksKeepAddingTasks() throws Exception {
        NetServer server = vertx.createNetServer()
                .connectHandler(this::serve)
                .listen(0, "127.0.0.1")
                .await();

        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
            client.complete(socket);
            int waited = tasksBeforeRead.get(1, TimeUnit.MINUTES);
            assertTrue(waited <= 4 * BackgroundTurns.TURN_TASKS, waited + " tasks went first");
        }
    }

    /** The first task sends the request, so that it arrives while the loop is busy. */
    private void serve(NetSocket socket) {
        socket.handler(request -> tasksBeforeRead.complete(tasks));
        BackgroundTurns turns = new BackgroundTurns();
        turns.add(() -> {
            sendRequest();
            work(turns);
        });
    }

    private void work(BackgroundTurns turns) {
        tasks++;
        if (!tasksBeforeRead.isDone()) {
            turns.add(() -> work(turns));
        }
    }

    private void sendRequest() {
        try {
            client.join().getOutputStream().write(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
