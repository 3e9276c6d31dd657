package io.windlass.server.imports.prometheus;

import io.windlass.server.cli.ExitCode;
import io.windlass.server.cli.VerbFailure;
import io.windlass.server.settings.ValueFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends requests to the API of a Prometheus. Their answers are streams, which may be long. */
final class SourceConnections {
    private static final int CONNECT_MILLIS = 10_000;
    private static final int READ_MILLIS = 300_000;

    private final URI api;
    private final Optional<String> authorization;
    private final Optional<SSLContext> trust;

    /** Reads the files of the options. */
    SourceConnections(String address, PrometheusOptions options) throws IOException {
        if (!address.matches("https?://[\\w.:\\[\\]-]+(/[\\w./~-]*)?")) {
            throw new VerbFailure(
                    ExitCode.USAGE,
                    "write Prometheus as http://host:port; a password goes into" + " --source-login-file");
        }
        if (options.loginFile.isPresent() && options.tokenFile.isPresent()) {
            throw new VerbFailure(ExitCode.USAGE, "give Prometheus a login or a token, not both");
        }
        try {
            this.api = URI.create(address.replaceFirst("/*$", "/api/v1/"));
        } catch (IllegalArgumentException malformed) {
            throw new VerbFailure(ExitCode.USAGE, malformed.getMessage());
        }
        this.authorization = options.loginFile
                .map(file -> ValueFile.read("--source-login-file", file))
                .map(login -> login.getBytes(StandardCharsets.UTF_8))
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login))
                .or(() -> options.tokenFile.map(SourceConnections::bearer));
        if (!authorization.orElse("").matches("[ -~]*")) {
            throw new VerbFailure(ExitCode.USAGE, "a bearer token is one word of ASCII");
        }
        this.trust = options.authority.isEmpty() ? Optional.empty() : Optional.of(trusting(options.authority.get()));
    }

    private static String bearer(Path file) {
        return "Bearer " + ValueFile.read("--source-token-file", file);
    }

    private static SSLContext trusting(Path authority) throws IOException {
        try (InputStream in = Files.newInputStream(authority)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority-" + store.size(), one);
            }
            TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
            trusted.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trusted.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException malformed) {
            throw new IOException(authority + " has no certificate in PEM", malformed);
        }
    }

    HttpURLConnection get(String path) throws IOException {
        return connected(open(path));
    }

    /** Posts a message of remote read. */
    HttpURLConnection post(String path, byte[] body) throws IOException {
        HttpURLConnection call = open(path);
        call.setDoOutput(true);
        call.setRequestProperty("Content-Type", "application/x-protobuf");
        call.setRequestProperty("Content-Encoding", "snappy");
        call.setRequestProperty("X-Prometheus-Remote-Read-Version", "0.1.0");
        try (OutputStream out = connected(call).getOutputStream()) {
            out.write(body);
        }
        return call;
    }

    private HttpURLConnection open(String path) throws IOException {
        HttpURLConnection call = (HttpURLConnection) api.resolve(path).toURL().openConnection();
        call.setConnectTimeout(CONNECT_MILLIS);
        call.setReadTimeout(READ_MILLIS);
        call.setInstanceFollowRedirects(false);
        authorization.ifPresent(header -> call.setRequestProperty("Authorization", header));
        if (call instanceof HttpsURLConnection secure) {
            trust.ifPresent(context -> secure.setSSLSocketFactory(context.getSocketFactory()));
        }
        return call;
    }

    private HttpURLConnection connected(HttpURLConnection call) throws IOException {
        try {
            call.connect();
            return call;
        } catch (IOException trouble) {
            throw new IOException("cannot reach Prometheus at " + api.getAuthority() + ": " + trouble, trouble);
        }
    }
}
