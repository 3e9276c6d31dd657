package io.windlass.edge.node.outbound;

import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.TrustOptions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings of outgoing HTTP.
 *
 * @param proxy the HTTP proxy that requests go through
 * @param direct the hosts that are called without it; {@code .example.org} stands for its
 *     subdomains
 * @param trust the authorities of servers, if they are not just those of the JVM
 * @param agent the header {@code User-Agent}
 */
public record EgressSettings(
        AddressPolicy policy,
        Optional<HttpUrl> proxy,
        List<String> direct,
        Optional<TrustOptions> trust,
        String agent,
        ReadableFiles files) {
    /** Settings without a proxy or an authority. */
    public static EgressSettings of(AddressPolicy policy) {
        return new EgressSettings(policy, Optional.empty(), List.of(), Optional.empty(), "Windlass", ReadableFiles.ANY);
    }

    /** The proxy for {@code host}, if it has one. */
    public Optional<ProxyOptions> proxyFor(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        boolean isDirect = direct.stream().anyMatch(one -> one.startsWith(".") ? name.endsWith(one) : name.equals(one));
        return proxy.filter(any -> !isDirect).map(url -> {
            ProxyOptions options = new ProxyOptions().setHost(url.host()).setPort(url.port());
            url.login()
                    .map(login -> login.split(":", 2))
                    .ifPresent(login -> options.setUsername(login[0]).setPassword(login[1]));
            return options;
        });
    }
}
