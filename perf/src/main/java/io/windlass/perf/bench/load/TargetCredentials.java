package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.client.ClientOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import picocli.CommandLine.Option;

/** The API key and the trust for TLS that a target needs; by default neither. */
public final class TargetCredentials {
    @Option(names = "--key", paramLabel = "KEY", description = "an API key of the target, with read+write+operate")
    private String key = "";

    @Option(names = "--cacert", paramLabel = "FILE", description = "use TLS, and verify the target with this PEM file")
    private Optional<Path> authority = Optional.empty();

    boolean hasKey() {
        return !key.isEmpty();
    }

    boolean hasTls() {
        return authority.isPresent();
    }

    /** The request with the key as its first header. */
    Buffer authorize(Buffer request) {
        if (!hasKey()) {
            return request;
        }
        int headers = 1;
        while (request.getByte(headers - 1) != '\n') {
            headers++;
        }
        String header = "Authorization: Bearer " + key + "\r\n";
        return Buffer.buffer(request.length() + header.length())
                .appendBuffer(request, 0, headers)
                .appendString(header)
                .appendBuffer(request, headers, request.length() - headers);
    }

    NetClientOptions socketOptions() {
        NetClientOptions options = new NetClientOptions().setTcpNoDelay(true);
        authority.ifPresent(file -> options.setSsl(true)
                .setHostnameVerificationAlgorithm("HTTPS")
                .setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
        return options;
    }

    ClientOptions binaryOptions(String host, int port) {
        ClientOptions options = ClientOptions.at(host, port).withKey(key);
        return authority.map(options::withTls).orElse(options);
    }

    HttpRequest get(SocketAddress node, String path) {
        URI address = URI.create((hasTls() ? "https://" : "http://") + node.host() + ":" + node.port() + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(address);
        return (hasKey() ? request.header("Authorization", "Bearer " + key) : request).build();
    }

    HttpClient httpClient() {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        authority.map(TargetCredentials::trusting).ifPresent(client::sslContext);
        return client.build();
    }

    private static SSLContext trusting(Path file) {
        try (InputStream pem = Files.newInputStream(file)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                store.setCertificateEntry(Integer.toString(store.size()), one);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new BenchException("--cacert has to be a PEM file with certificates: " + e, e);
        }
    }
}
