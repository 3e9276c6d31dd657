package io.windlass.server.it.harness;

import io.windlass.base.client.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** An nginx with a plain {@code proxy_pass} to a port on loopback. */
public final class Nginx implements AutoCloseable {
    private final int port = Launch.freePort();
    private final Path directory;
    private final Process process;

    public Nginx(Path directory, int upstream) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                    access_log access.log;
                    client_body_temp_path .; proxy_temp_path .;
                    fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
                    server {
                        listen 127.0.0.1:%d;
                        location / { proxy_pass http://127.0.0.1:%d; }
                    }
                }
                """.formatted(port, upstream));
        // Debian installs it outside the path of ordinary users.
        String program = Files.exists(Path.of("/usr/sbin/nginx")) ? "/usr/sbin/nginx" : "nginx";
        process = new ProcessBuilder(program, "-p", directory.toString(), "-c", "nginx.conf", "-e", "error.log")
                .inheritIO()
                .start();
        Await.until(() -> Files.exists(directory.resolve("nginx.pid")));
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** A line for each request that has ended. */
    public String log() throws IOException {
        return Files.readString(directory.resolve("access.log"));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
