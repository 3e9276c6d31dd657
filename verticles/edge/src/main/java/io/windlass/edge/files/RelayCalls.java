package io.windlass.edge.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.windlass.base.wire.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reaches the other nodes through the {@link FileRelay} of a node on this machine. */
public final class RelayCalls implements FileCalls {
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final URI relay;
    private final String secret;

    private RelayCalls(URI relay, String secret) {
        this.relay = relay;
        this.secret = secret;
    }

    /** The calls of the node that runs on {@code data}; empty if it has no peers. */
    public static Optional<FileCalls> of(Path data) throws IOException {
        try {
            String[] words =
                    Files.readString(data.resolve(FileRelay.FILE)).strip().split(" ", 2);
            if (words.length < 2 || !words[0].matches("[0-9]{1,5}")) {
                throw new IOException("the node is starting: try again");
            }
            URI relay = URI.create("http://" + FileRelay.HOST + ":" + words[0] + "/");
            return Optional.of(new RelayCalls(relay, words[1]));
        } catch (NoSuchFileException alone) {
            return Optional.empty();
        }
    }

    @Override
    public List<String> nodes() throws IOException {
        return new String(call("", new byte[0], Duration.ZERO), UTF_8).lines().toList();
    }

    @Override
    public byte[] call(String node, byte[] request, Duration patience) throws IOException {
        HttpURLConnection http = (HttpURLConnection) relay.toURL().openConnection(Proxy.NO_PROXY);
        http.setConnectTimeout((int) MARGIN.toMillis());
        http.setReadTimeout((int) patience.plus(MARGIN).toMillis());
        http.setRequestProperty("Authorization", secret);
        http.setDoOutput(true);
        try (OutputStream out = http.getOutputStream()) {
            out.write(new Sink(256)
                    .text(node)
                    .u32((int) patience.toMillis())
                    .raw(request)
                    .toBytes());
        }
        if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("node " + node + " does not answer");
        }
        try (InputStream in = http.getInputStream()) {
            return in.readAllBytes();
        }
    }
}
