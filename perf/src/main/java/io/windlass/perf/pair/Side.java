package io.windlass.perf.pair;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One of the two stores, as a client sees it: a connection that reconnects, and the commands that
 * are still to be delivered.
 */
abstract class Side implements Closeable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final int port;
    private final Deque<String> owed = new ArrayDeque<>();
    private Socket socket = new Socket();
    private DataInputStream in = new DataInputStream(InputStream.nullInputStream());
    private boolean isOpen;

    Side(int port) {
        this.port = port;
    }

    /** Makes a new connection usable. */
    abstract void greet(OutputStream out, DataInputStream in) throws IOException;

    /** A command as the store reads it. */
    abstract byte[] bytes(String command);

    /** Reads an answer; whether it is no error. */
    abstract boolean read(DataInputStream in) throws IOException;

    /** Whether the store is reachable and has received all owed commands. */
    final boolean isReady() {
        if (!isOpen) {
            try {
                socket = new Socket(InetAddress.getLoopbackAddress(), port);
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
                greet(socket.getOutputStream(), in);
                isOpen = true;
            } catch (IOException e) {
                close();
            }
        }
        sendPending();
        awaitPending();
        return isOpen;
    }

    /** Sends a command; {@link #isDone} reports its result. */
    final void send(String command) {
        try {
            if (isOpen) {
                socket.getOutputStream().write(bytes(command));
            }
        } catch (IOException e) {
            close();
        }
    }

    /** Waits for an answer; false also if none will come. */
    final boolean isDone() {
        try {
            return isOpen && read(in);
        } catch (IOException e) {
            close();
            return false;
        }
    }

    /** Delivers a command for certain: at once, or when the store is back. */
    final void owe(String command) {
        owed.add(command);
    }

    /** Sends the owed commands. */
    final void sendPending() {
        owed.forEach(this::send);
    }

    /** Waits for the answers to that. A refusal is one too: there was nothing to do any more. */
    final void awaitPending() {
        while (!owed.isEmpty()) {
            isDone();
            if (!isOpen) {
                return;
            }
            owed.remove();
        }
    }

    @Override
    public final void close() {
        isOpen = false;
        try {
            socket.close();
        } catch (IOException e) {
            // It is of no more use either way.
            in = new DataInputStream(InputStream.nullInputStream());
        }
    }
}
