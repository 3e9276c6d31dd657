package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.client.ClientOptions;
import java.nio.file.Path;
import java.util.Optional;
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

    BenchClient client(SocketAddress node) {
        return BenchClient.of(node.toString(), key, authority);
    }
}
