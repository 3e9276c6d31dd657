package io.windlass.server.config;

import io.vertx.core.net.TrustOptions;
import io.windlass.edge.listener.Authorities;
import io.windlass.edge.node.outbound.AddressPolicy;
import io.windlass.edge.node.outbound.EgressSettings;
import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.edge.node.outbound.Network;
import io.windlass.edge.node.outbound.ReadableFiles;
import io.windlass.server.process.BuildInfo;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the settings of the requests that the node sends. */
final class OutboundConfig {
    private OutboundConfig() {}

    /** {@code isLocal} says that the node listens on the loopback address alone. */
    static EgressSettings of(Settings settings, boolean isLocal, boolean isOldDirectory) {
        List<Network> networks = settings.list(Setting.OUTBOUND_NETWORKS).stream()
                .map(OutboundConfig::network)
                .toList();
        return new EgressSettings(
                new AddressPolicy(networks, isLocal),
                proxy(settings),
                settings.list(Setting.OUTBOUND_DIRECT).stream()
                        .map(host -> host.toLowerCase(Locale.ROOT))
                        .toList(),
                trust(settings),
                "Windlass/" + BuildInfo.OWN.version(),
                files(settings, isOldDirectory));
    }

    private static ReadableFiles files(Settings settings, boolean isOldDirectory) {
        List<String> listed = settings.list(Setting.OUTBOUND_DIRECTORIES);
        boolean isAuto = listed.equals(List.of("auto"));
        if (!isAuto && !listed.stream().allMatch(one -> one.startsWith("/"))) {
            throw new SettingsException("outbound.directories is auto, or a list of absolute paths");
        }
        // The node's relay reads its authority as receivers do.
        Stream<String> all = Stream.concat(
                isAuto ? Stream.empty() : listed.stream(), Stream.of(settings.text(Setting.SMTP_AUTHORITY)));
        return isAuto && isOldDirectory
                ? ReadableFiles.ANY
                : new ReadableFiles(
                        all.filter(one -> !one.isEmpty()).map(Path::of).toList());
    }

    private static Network network(String text) {
        return Network.read(text)
                .orElseThrow(() -> new SettingsException(
                        "outbound.networks has addresses or ranges like" + " 10.0.0.0/8, not " + text));
    }

    /** The error omits the address, which may contain a password. */
    private static Optional<HttpUrl> proxy(Settings settings) {
        String text = settings.text(Setting.OUTBOUND_PROXY);
        Optional<HttpUrl> proxy = HttpUrl.read(text).filter(url -> !url.isSecure());
        if (proxy.isEmpty() && !text.isEmpty()) {
            throw new SettingsException("outbound.proxy is like http://user:password@proxy:3128");
        }
        return proxy;
    }

    /** The authorities of servers, if the settings add one to those of the JVM. */
    static Optional<TrustOptions> trust(Settings settings) {
        String file = settings.text(Setting.OUTBOUND_AUTHORITY);
        try {
            return file.isEmpty() ? Optional.empty() : Optional.of(Authorities.with(Path.of(file)));
        } catch (IOException | GeneralSecurityException e) {
            throw new SettingsException("cannot read outbound.authority " + file + " as PEM: " + e);
        }
    }
}
