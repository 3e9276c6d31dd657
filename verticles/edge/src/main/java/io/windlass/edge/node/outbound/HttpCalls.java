package io.windlass.edge.node.outbound;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Sends requests by HTTP. Any thread. */
public final class HttpCalls {
    private static final int CONNECT_MILLIS = 5_000;
    private static final int ANSWER_SECONDS = 20;
    private static final int CONNECTIONS_MAX = 128;
    private static final int WAITING_MAX = 1_000;
    private static final int BODY_BYTES_MAX = 64 * 1024;

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

    /** An IPv4 address, which needs no lookup and so no worker thread. */
    private static final Pattern NUMERIC_HOST = Pattern.compile("(" + OCTET + "[.]){3}" + OCTET);

    private final Vertx vertx;
    private final HttpClient client;
    private final boolean isPrivateAllowed;

    /**
     * Creates the HTTP client.
     *
     * @param isPrivateAllowed whether calls of {@link HttpCall.Reach#PUBLIC} may go to private
     *     addresses
     */
    public HttpCalls(Vertx vertx, boolean isPrivateAllowed) {
        this.vertx = vertx;
        this.isPrivateAllowed = isPrivateAllowed;
        this.client =
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setConnectTimeout(CONNECT_MILLIS)
                                .setDecompressionSupported(false),
                        new PoolOptions()
                                .setHttp1MaxSize(CONNECTIONS_MAX)
                                .setMaxWaitQueueSize(WAITING_MAX));
    }

    void send(HttpCall call, Consumer<CallResult> onResult) {
        Promise<CallResult> answer = Promise.promise();
        address(call).compose(to -> exchange(call, to)).onComplete(answer);
        answer.future()
                .timeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .otherwise(failure -> CallResult.failed(describe(failure)))
                .onSuccess(onResult::accept);
    }

    private static String describe(Throwable failure) {
        String message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    /** Resolves and checks the host. Connecting to exactly this address prevents DNS rebinding. */
    private Future<SocketAddress> address(HttpCall call) {
        URI url = URI.create(call.url());
        boolean isAnyAllowed = call.reach() == HttpCall.Reach.ANY || isPrivateAllowed;
        if (url.getHost() == null || !NUMERIC_HOST.matcher(url.getHost()).matches()) {
            return vertx.executeBlocking(() -> resolve(url, isAnyAllowed), false);
        }
        try {
            return Future.succeededFuture(resolve(url, isAnyAllowed));
        } catch (UnknownHostException refused) {
            return Future.failedFuture(refused);
        }
    }

    private static SocketAddress resolve(URI url, boolean isAnyAllowed)
            throws UnknownHostException {
        String host = url.getHost().replace("[", "").replace("]", "");
        InetAddress[] found = InetAddress.getAllByName(host);
        for (InetAddress address : found) {
            if (!isAnyAllowed && !PublicAddress.is(address)) {
                throw new UnknownHostException(url.getHost() + " is not a public IP address");
            }
        }
        int defaultPort = url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
        int port = url.getPort() < 0 ? defaultPort : url.getPort();
        return SocketAddress.inetSocketAddress(port, found[0].getHostAddress());
    }

    private Future<CallResult> exchange(HttpCall call, SocketAddress to) {
        RequestOptions options =
                new RequestOptions()
                        .setMethod(HttpMethod.valueOf(call.method()))
                        .setAbsoluteURI(call.url())
                        .setServer(to)
                        .setFollowRedirects(false)
                        .setIdleTimeout(TimeUnit.SECONDS.toMillis(ANSWER_SECONDS));
        call.headers().forEach(options::putHeader);
        return client.request(options)
                .compose(
                        request ->
                                request.send(Buffer.buffer(call.body()))
                                        .compose(response -> read(request, response)));
    }

    /** Reads the response; if the body is too large, only the status is kept. */
    private static Future<CallResult> read(HttpClientRequest request, HttpClientResponse response) {
        Promise<CallResult> result = Promise.promise();
        Buffer body = Buffer.buffer();
        response.handler(
                chunk -> {
                    if (body.length() + chunk.length() <= BODY_BYTES_MAX) {
                        body.appendBuffer(chunk);
                    } else if (result.tryComplete(result(response, Buffer.buffer()))) {
                        request.reset();
                    }
                });
        response.exceptionHandler(result::tryFail);
        response.endHandler(end -> result.tryComplete(result(response, body)));
        return result.future();
    }

    private static CallResult result(HttpClientResponse response, Buffer body) {
        return CallResult.of(response.statusCode(), Results.members(body));
    }
}
