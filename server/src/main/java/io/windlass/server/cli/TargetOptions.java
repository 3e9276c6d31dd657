package io.windlass.server.cli;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClientOptions;
import io.windlass.edge.listener.Address;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.nodeapi.NodeTrust;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import io.windlass.server.settings.SettingsReader;
import io.windlass.server.settings.ValueFile;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options of a verb that calls a node: its address, the API key, and the trust for TLS. */
public final class TargetOptions {
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--target",
            paramLabel = "ADDRESS",
            scope = ScopeType.INHERIT,
            description = "the node, as host:port or https://host:port (WINDLASS_TARGET); by default"
                    + " the one of this machine's settings")
    private Optional<String> target = Optional.empty();

    @Option(names = "--key", paramLabel = "KEY", scope = ScopeType.INHERIT, description = "an API key (WINDLASS_KEY)")
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "a file with the API key (WINDLASS_KEY_FILE)")
    private Optional<Path> keyFile = Optional.empty();

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "the PEM file that verifies a node with TLS (WINDLASS_CACERT)")
    private Optional<Path> authority = Optional.empty();

    @Option(
            names = "--settings",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "the settings that have the node's address, in place of conf/windlass.yaml")
    private Optional<Path> file = Optional.empty();

    /** Whether the command line itself names the node. */
    public boolean isGiven() {
        return target.isPresent() || file.isPresent();
    }

    /** Creates a client of the node, which is closed with the terminal. */
    public NodeApi connect(Terminal terminal) throws IOException {
        Optional<Path> trusted = trusted(terminal);
        Optional<Path> own = named(terminal).isPresent()
                ? Optional.empty()
                : settings(terminal)
                        .filter(all -> !all.isDefault(Setting.HTTP_TLS_CERTIFICATE))
                        .map(all -> Path.of(all.text(Setting.HTTP_TLS_CERTIFICATE)))
                        .filter(Files::isReadable);
        return connect(
                terminal,
                address(terminal),
                key(terminal),
                own.isPresent() ? NodeTrust.ofLocal(own.get(), trusted) : NodeTrust.of(trusted));
    }

    /** Creates a client of another node, with the same key and trust. */
    public NodeApi connectTo(Terminal terminal, String address) throws IOException {
        return connect(terminal, parse(address), key(terminal), NodeTrust.of(trusted(terminal)));
    }

    private Optional<Path> trusted(Terminal terminal) {
        return authority.or(() -> terminal.variable("WINDLASS_CACERT").map(Path::of));
    }

    /** Creates a client of a node that has no keys and no TLS, whatever the options say. */
    public static NodeApi connectOpen(Terminal terminal, URI address) throws IOException {
        return connect(terminal, address, "", NodeTrust.of(Optional.empty()));
    }

    private static NodeApi connect(Terminal terminal, URI node, String key, HttpClientOptions trusted) {
        FileSystemOptions noCache = new FileSystemOptions().setClassPathResolvingEnabled(false);
        // On a busy host the loading of classes blocks a loop, and the traces of that would bury the result.
        Vertx vertx = Vertx.vertx(
                new VertxOptions().setFileSystemOptions(noCache).setBlockedThreadCheckInterval(Integer.MAX_VALUE));
        terminal.atEnd(vertx::close);
        return new NodeApi(vertx, node, key, trusted);
    }

    URI address(Terminal terminal) throws VerbFailure {
        return parse(named(terminal).orElseGet(() -> local(terminal)));
    }

    private static URI parse(String text) throws VerbFailure {
        String wrong = "--target is host:port or https://host:port";
        try {
            URI address = new URI(text.contains("://") ? text : "http://" + text);
            boolean hasPort = address.getPort() > 0 || text.contains("://");
            if (address.getHost() == null
                    || address.getUserInfo() != null
                    || !hasPort
                    || address.getPort() > PORT_MAX
                    || !address.getScheme().matches("https?")) {
                throw new VerbFailure(ExitCode.USAGE, wrong);
            }
            return address;
        } catch (URISyntaxException e) {
            throw new VerbFailure(ExitCode.USAGE, wrong + ": " + e.getReason());
        }
    }

    private Optional<String> named(Terminal terminal) {
        return target.or(() -> terminal.variable("WINDLASS_TARGET"));
    }

    private Optional<Settings> settings(Terminal terminal) {
        try {
            return Optional.of(SettingsReader.ofVerb(file, terminal.variables(), Map.of()));
        } catch (SettingsException unreadable) {
            if (file.isPresent()) {
                throw unreadable;
            }
            // The settings of an installed node may hold secrets, so most users cannot read them.
            return Optional.empty();
        }
    }

    private String local(Terminal terminal) {
        String port = terminal.variable(Setting.HTTP_PORT.variable()).orElse(Setting.HTTP_PORT.defaultValue());
        return settings(terminal).map(TargetOptions::listener).orElse("127.0.0.1:" + port);
    }

    private static String listener(Settings settings) {
        String host = settings.text(Setting.HTTP_HOST);
        int port = settings.number(Setting.HTTP_PORT, 0, PORT_MAX);
        boolean isAny = host.equals("0.0.0.0") || host.equals("::");
        return (settings.isDefault(Setting.HTTP_TLS_CERTIFICATE) ? "http://" : "https://")
                + new Address(isAny ? "127.0.0.1" : host, port).withPort(port);
    }

    String key(Terminal terminal) throws VerbFailure {
        Optional<Path> fileOfVariable = terminal.variable("WINDLASS_KEY_FILE").map(Path::of);
        String text = key.or(() -> keyFile.map(file -> ValueFile.read("--key-file", file)))
                .or(() -> terminal.variable("WINDLASS_KEY"))
                .or(() -> fileOfVariable.map(one -> ValueFile.read("the key file", one)))
                .orElse("")
                .strip();
        if (!text.matches("[!-~]*")) {
            throw new VerbFailure(ExitCode.USAGE, "an API key is one word, such as windlass_...");
        }
        return text;
    }
}
