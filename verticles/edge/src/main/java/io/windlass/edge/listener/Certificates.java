package io.windlass.edge.listener;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ServerSSLOptions;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls certificate files and reloads them when they change. All files are read together and
 * applied only if all are valid, so the old certificate and key stay in use while new files are
 * being copied.
 *
 * <p>Used on one event loop.
 */
public final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private static final long POLL_MILLIS = 2_000;

    /** The last logged state per certificate, so that only one event loop logs each change. */
    private static final Map<String, String> LOGGED = new ConcurrentHashMap<>();

    private final Vertx vertx;
    private final List<String> paths;
    private final Receiver receiver;
    private List<Buffer> seen = List.of();

    /** Installs a certificate and its key. */
    @FunctionalInterface
    public interface Receiver {
        /**
         * Installs {@code contents}, given in path order; if they are invalid, fails and changes
         * nothing.
         */
        Future<?> take(List<Buffer> contents);
    }

    /**
     * Creates a watcher for {@code paths}; the first path identifies the certificate in the log.
     */
    public Certificates(Vertx vertx, List<String> paths, Receiver receiver) {
        this.vertx = vertx;
        this.paths = paths;
        this.receiver = receiver;
    }

    /**
     * Installs a server's certificate now and whenever its files change; fails if it is invalid
     * now.
     *
     * @param files empty for a server without TLS
     * @param update {@code updateSSLOptions} of the server
     */
    public static Future<Void> show(
            Vertx vertx, Optional<TlsFiles> files, BiFunction<ServerSSLOptions, Boolean, Future<Boolean>> update) {
        return files.map(own -> of(vertx, own, update).watch()).orElse(Future.succeededFuture());
    }

    /** Creates the watcher for a server's certificate. */
    static Certificates of(Vertx vertx, TlsFiles files, BiFunction<ServerSSLOptions, Boolean, Future<Boolean>> update) {
        AtomicBoolean hasOne = new AtomicBoolean();
        return new Certificates(
                vertx,
                files.paths(),
                contents -> files.pair(vertx, contents.get(0), contents.get(1))
                        .compose(pair -> check(files, contents.get(0), hasOne.getAndSet(true))
                                .compose(done -> update.apply(TlsFiles.options(pair), true))));
    }

    /** A certificate that clients would reject replaces no other. It does not keep a replica from starting. */
    private static Future<Void> check(TlsFiles files, Buffer chain, boolean isRenewal) {
        try {
            SelfHandshake.checkForServer(chain);
        } catch (CertificateException e) {
            String fault = "clients reject the certificate in " + files.certificate() + ": " + e.getMessage();
            if (isRenewal) {
                return Future.failedFuture(fault);
            }
            LOG.warn("{}", fault);
        }
        return Future.succeededFuture();
    }

    /** Loads the files and reloads them on every change until the verticle is undeployed. */
    public Future<Void> watch() {
        return read().compose(this::take).onSuccess(done -> vertx.setPeriodic(POLL_MILLIS, turn -> look()));
    }

    /** Reloads the files if they have changed. A missing file is assumed to be mid-replacement. */
    Future<Void> look() {
        return read().compose(contents -> contents.equals(seen)
                ? Future.succeededFuture()
                : take(contents).onSuccess(done -> logReloaded(contents)).onFailure(this::logRefused));
    }

    private Future<List<Buffer>> read() {
        return Future.all(paths.stream().map(vertx.fileSystem()::readFile).toList())
                .map(all -> all.<Buffer>list());
    }

    private Future<Void> take(List<Buffer> contents) {
        // Refused files are tried again, since a certificate may not be valid yet.
        return receiver.take(contents).onSuccess(done -> seen = contents).mapEmpty();
    }

    private void logReloaded(List<Buffer> contents) {
        if (isUnlogged(Integer.toHexString(contents.hashCode()))) {
            LOG.info("reloaded the certificate in {}", paths.get(0));
        }
    }

    private void logRefused(Throwable trouble) {
        if (isUnlogged(trouble.toString())) {
            LOG.warn("kept the old certificate with its key: {}", trouble.getMessage());
        }
    }

    private boolean isUnlogged(String mark) {
        return !mark.equals(LOGGED.put(paths.toString(), mark));
    }
}
