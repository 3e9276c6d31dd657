package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.kernel.ports.ObjectStore;
import io.windlass.server.config.StorePlaces;
import io.windlass.server.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An S3 service on the loopback address, with one bucket: S3Proxy, or with {@code -Dwindlass.s3=seaweedfs} the {@code
 * weed} of the PATH. Both check signatures.
 */
public final class S3Server implements AutoCloseable {
    /** The address of its bucket. */
    public static final String BUCKET = "s3://ledger";

    private static final String KEY = "test-key";
    private static final String SECRET = "test-secret";

    private static final boolean IS_SEAWEED = "seaweedfs".equals(System.getProperty("windlass.s3"));

    private final int filer = FreePort.next();
    private final int port = FreePort.next();
    private final Process process;

    /** Starts the service, and waits until it stores objects. */
    public S3Server(Path directory) throws IOException {
        Path log = Files.createDirectories(directory).resolve("s3.log");
        process = new ProcessBuilder(IS_SEAWEED ? seaweed(directory) : s3proxy(directory))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Await.until(() -> !process.isAlive() || stores());
            assertTrue(process.isAlive(), Files.readString(log));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private List<String> s3proxy(Path directory) throws IOException {
        Path buckets = directory.resolve("buckets");
        Files.createDirectories(buckets.resolve("ledger"));
        Files.write(
                directory.resolve("s3.properties"),
                List.of(
                        "s3proxy.endpoint=" + endpoint(),
                        "s3proxy.authorization=aws-v4",
                        "s3proxy.identity=" + KEY,
                        "s3proxy.credential=" + SECRET,
                        "jclouds.provider=filesystem-nio2",
                        "jclouds.identity=unused",
                        "jclouds.credential=unused",
                        "jclouds.filesystem.basedir=" + buckets));
        Path jar = Project.root().resolve("server").resolve(Program.target()).resolve("s3proxy.jar");
        return ShortLived.jdk("java", List.of("-jar", jar.toString(), "--properties", "s3.properties"));
    }

    private List<String> seaweed(Path directory) throws IOException {
        Files.writeString(
                directory.resolve("s3.json"),
                "{\"identities\":[{\"name\":\"test\",\"actions\":[\"Admin\"],\"credentials\":"
                        + "[{\"accessKey\":\""
                        + KEY
                        + "\",\"secretKey\":\""
                        + SECRET
                        + "\"}]}]}");
        List<String> command = new ArrayList<>(List.of(
                "weed",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=s3.json",
                "-s3.port=" + port,
                "-s3.port.iceberg=0",
                "-s3.localSocket=s3.sock",
                "-filer.localSocket=filer.sock"));

        command.add("-filer.port=" + filer);
        Stream.of(
                        "master.port",
                        "master.port.grpc",
                        "volume.port",
                        "volume.port.grpc",
                        "filer.port.grpc",
                        "s3.port.grpc")
                .forEach(option -> command.add("-" + option + "=" + FreePort.next()));
        return command;
    }

    /** The settings that reach it, like {@code key=value}. */
    public List<String> settings() {
        return List.of("s3.endpoint=" + endpoint(), "s3.key=" + KEY, "s3.secret=" + SECRET);
    }

    /** The same as the variables of Amazon's tools. */
    public Map<String, String> variables() {
        return Map.of("AWS_ENDPOINT_URL", endpoint(), "AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET);
    }

    /** The objects below a prefix of the bucket. */
    public ObjectStore store(String prefix) throws IOException {
        return new StorePlaces(() -> new Settings(Map.of()), variables()).at(BUCKET + "/" + prefix);
    }

    /** Lets it take connections and answer none, or go on. */
    public void freeze(boolean isFrozen) throws IOException, InterruptedException {
        String signal = "kill -" + (isFrozen ? "STOP " : "CONT ") + process.pid();
        assertEquals(0, new ProcessBuilder("sh", "-c", signal).start().waitFor());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    private boolean stores() {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            if (IS_SEAWEED) {
                // A directory below /buckets of the filer is a bucket.
                new Client(URI.create("http://127.0.0.1:" + filer))
                        .send("PUT", "/buckets/ledger/first", "text/plain", "x");
            }
            store("probe").put("probe", new byte[] {1});
            return true;
        } catch (IOException | UncheckedIOException notYet) {
            return false;
        }
    }
}
