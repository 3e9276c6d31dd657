package io.windlass.edge.node.outbound;

import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.windlass.edge.dns.Resolver;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.endpoint.Principal;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The one way out for HTTP: webhooks, receivers, providers, scrapes and forwarding. It resolves the
 * host itself and connects to an address that it has checked, which prevents DNS rebinding. Any
 * thread.
 */
public final class Egress {
    private static final long PROXIED_LOOKUP_SECONDS = 3;
    private static final int HEADER_BYTES_MAX = 256 << 10;

    private final EgressSettings settings;
    private final HttpClient client;
    private final Vertx vertx;
    private final Supplier<Future<Void>> clearance;

    /** Creates a client with a connection pool of its own. */
    public Egress(Vertx vertx, EgressSettings settings, HttpClientOptions options, PoolOptions pool) {
        this(vertx, settings, options, pool, Future::succeededFuture);
    }

    Egress(
            Vertx vertx,
            EgressSettings settings,
            HttpClientOptions options,
            PoolOptions pool,
            Supplier<Future<Void>> clearance) {
        this.clearance = clearance;
        this.settings = settings;
        settings.trust().ifPresent(options::setTrustOptions);
        this.client = vertx.httpClientBuilder()
                .with(options)
                .with(pool)
                .with(new ClientEngine())
                .withConnectHandler(Egress::readLeniently)
                .build();
        this.vertx = vertx;
    }

    /** Takes the responses that Go's client takes. Vert.x has no options for most of that. */
    private static void readLeniently(HttpConnection connection) {
        HttpDecoderConfig lenient = new HttpDecoderConfig()
                .setStrictLineParsing(false)
                .setAllowDuplicateContentLengths(true)
                .setMaxHeaderSize(HEADER_BYTES_MAX);
        ((ConnectionBase) connection)
                .channel()
                .pipeline()
                .replace("codec", "codec", new HttpClientCodec(lenient, false, false));
    }

    /**
     * Connects to the first address of the URL's host that {@code tenant} may reach and that
     * answers, and prepares a request. No message of a failure has the password.
     *
     * @param timeoutMillis for a connection, and for silence on it
     */
    public Future<HttpClientRequest> request(int tenant, HttpMethod method, String text, long timeoutMillis) {
        return request(tenant, method, text, timeoutMillis, Tls.USUAL);
    }

    /** The same with other TLS options, whose files have been read. */
    Future<HttpClientRequest> request(int tenant, HttpMethod method, String text, long timeoutMillis, Tls tls) {
        Optional<HttpUrl> read = HttpUrl.read(text);
        if (read.isEmpty()) {
            return Future.failedFuture("the URL is not valid");
        }
        HttpUrl url = read.get();
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setSsl(url.isSecure())
                .setHost(url.host())
                .setPort(url.port())
                .setURI(url.target())
                .setFollowRedirects(false)
                .setConnectTimeout(timeoutMillis)
                .setIdleTimeout(timeoutMillis)
                .putHeader(HttpHeaders.USER_AGENT, settings.agent())
                .putHeader(HttpHeaders.HOST, url.authority());
        url.login().ifPresent(login -> options.putHeader(HttpHeaders.AUTHORIZATION, basic(login)));

        if (url.isSecure() && !tls.serverName().isEmpty()) {
            options.setHost(tls.serverName()).setServer(SocketAddress.inetSocketAddress(url.port(), url.host()));
        }
        // The JDK matches no name with an underscore against a certificate.
        boolean isMatchedHere =
                url.isSecure() && !tls.isUnverified() && options.getHost().contains("_");
        if (isMatchedHere) {
            options.setSslOptions(tls(tls).setHostnameVerificationAlgorithm(""));
        } else if (url.isSecure() && !tls.equals(Tls.USUAL)) {
            options.setSslOptions(tls(tls));
        }
        return route(tenant, url, options)
                .compose(
                        request -> isMatchedHere
                                ? ClientTls.matched(request, options.getHost())
                                : Future.succeededFuture(request),
                        why -> Future.failedFuture(ClientTls.explained(why)));
    }

    private Future<HttpClientRequest> route(int tenant, HttpUrl url, RequestOptions options) {
        Optional<ProxyOptions> proxy = settings.proxyFor(url.host());
        proxy.ifPresent(options::setProxyOptions);
        if (proxy.isPresent() && tenant == Principal.OWNER) {
            // The proxy may be the only host that can resolve the name.
            return addresses(url.host())
                    .timeout(PROXIED_LOOKUP_SECONDS, TimeUnit.SECONDS)
                    .otherwise(List.of())
                    .compose(all -> all.isEmpty() ? Future.succeededFuture(all) : allowed(tenant, url.host(), all))
                    .compose(any -> client.request(options));
        }
        return reachable(tenant, url.host()).compose(all -> connect(options, all));
    }

    /** The addresses of {@code host} that {@code tenant} may reach; fails if there is none. */
    Future<List<InetAddress>> reachable(int tenant, String host) {
        if (settings.policy().isDrill()) {
            return Future.failedFuture("this node is a drill, and sends nothing out");
        }
        return addresses(host).compose(all -> allowed(tenant, host, all));
    }

    ClientSSLOptions tls(Tls tls) {
        return ClientTls.of(tls, settings.trust());
    }

    /** The header {@code Authorization} for {@code user:password}. */
    static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    private Future<List<InetAddress>> addresses(String host) {
        if (!Network.NUMERIC.matcher(host).matches()) {
            return Resolver.SYSTEM.addresses(vertx, host);
        }
        return Network.read(host)
                .map(one -> Future.succeededFuture(List.of(one.start())))
                .orElseGet(() -> Future.failedFuture(host + " is not an IP address"));
    }

    private Future<List<InetAddress>> allowed(int tenant, String host, List<InetAddress> all) {
        AddressPolicy policy = settings.policy();
        List<InetAddress> allowed = all.stream()
                .filter(one -> policy.refusal(tenant, one).isEmpty())
                .toList();
        return allowed.isEmpty()
                ? Future.failedFuture(
                        host + " " + policy.refusal(tenant, all.get(0)).orElseThrow())
                : Future.succeededFuture(allowed);
    }

    /** Tries {@code addresses} in turn; nothing has been sent when one of them fails. */
    Future<HttpClientRequest> connect(RequestOptions options, List<InetAddress> addresses) {
        String address = addresses.get(0).getHostAddress();
        RequestOptions pinned =
                new RequestOptions(options).setServer(SocketAddress.inetSocketAddress(options.getPort(), address));
        if (options.getProxyOptions() != null && !options.isSsl()) {
            // Without a tunnel the proxy connects to the host of the request line.
            pinned.setHost(address.contains(":") ? "[" + address + "]" : address);
        }
        Future<HttpClientRequest> request = client.request(pinned);
        return addresses.size() == 1
                ? request
                : request.recover(trouble -> connect(options, addresses.subList(1, addresses.size())));
    }

    /** Closes the connections. */
    public Future<Void> close() {
        return client.close();
    }

    ReadableFiles files() {
        return settings.files();
    }

    /** A call waits for this once it is connected, and sends nothing if it fails. */
    Future<Void> clearance() {
        return clearance.get();
    }
}
