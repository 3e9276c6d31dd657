package io.windlass.server.config;

import io.windlass.edge.access.ApiKey;
import io.windlass.edge.access.Quota;
import io.windlass.edge.access.TokenBucket;
import io.windlass.edge.http.HttpSettings;
import io.windlass.edge.http.connection.HttpSizes;
import io.windlass.edge.http.connection.HttpTimes;
import io.windlass.edge.http.socket.StreamLimits;
import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.TlsFiles;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The settings of HTTP.
 *
 * @param settings where it listens, with its limits
 * @param keys the API keys; if empty, no authentication is required
 * @param rate requests a second for each key, 0 for no limit
 * @param burst the maximum burst size
 */
public record HttpConfig(HttpSettings settings, List<ApiKey> keys, int rate, int burst) {
    /** The connections that a node asks for at least, unless the settings name a number. */
    static final int USUAL_CONNECTIONS = 10_000;

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1");
    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://[a-z0-9._:\\[\\]-]+");
    private static final int MIB = 1 << 20;
    private static final int RATE_MAX = 1_000_000;
    private static final int SECONDS_MAX = 3_600;

    static HttpConfig of(Settings settings, MemoryBudget memory) {
        List<ApiKey> keys = keys(settings);
        String host = host(settings);
        if (keys.isEmpty() && !LOOPBACK.contains(host)) {
            throw new SettingsException("http.host is "
                    + host
                    + ": without keys a node listens on a loopback address only:"
                    + " 127.0.0.1, localhost or ::1");
        }
        int rate = settings.number(Setting.HTTP_RATE, 0, RATE_MAX);
        int burst = settings.number(Setting.HTTP_BURST, 0, RATE_MAX);
        HttpSettings http = new HttpSettings(
                new Address(host, settings.number(Setting.HTTP_PORT, 0, 65_535)),
                tls(settings),
                sizes(settings, memory),
                times(settings),
                stream(settings),
                origins(settings));
        return new HttpConfig(http, keys, rate, burst == 0 ? rate : burst);
    }

    /** Creates the rate limit of a key, with a full token bucket. */
    public Quota quota() {
        return rate == 0 ? Quota.UNLIMITED : new TokenBucket(rate, burst, System::nanoTime);
    }

    /** Whether the node listens on loopback only. */
    public boolean isPrivate() {
        return LOOPBACK.contains(settings.address().host());
    }

    /** The node's address for clients. */
    public String address(int port) {
        String scheme = settings.tls().isPresent() ? "https" : "http";
        return scheme + "://" + settings.address().withPort(port);
    }

    /** Writes its limits for {@code GET /v1/info}. */
    void limits(DocumentWriter out) {
        out.number("body_bytes", settings.sizes().body());
        out.number("bodies_bytes", settings.sizes().bodies());
        out.number("body_seconds", settings.times().body().toSeconds());
        out.number("header_bytes", settings.sizes().header());
        out.number("header_seconds", settings.times().header().toSeconds());
        out.number("line_bytes", settings.sizes().line());
        out.number("idle_seconds", settings.times().idle().toSeconds());
        out.number("connections", settings.sizes().connections());
        out.number("address_connections", settings.sizes().addressConnections());
        out.number("requests_per_second", rate);
        out.number("burst_requests", burst);
        out.number("stream_message_bytes", settings.stream().messageBytes());
        out.number("stream_requests", settings.stream().requests());
        out.number("stream_queue_bytes", settings.stream().queueBytes());
        out.number("stream_slow_seconds", settings.stream().slow().toSeconds());
    }

    /** An IPv6 address may be given with the brackets that it has in a URL. */
    private static String host(Settings settings) {
        String host = settings.text(Setting.HTTP_HOST);
        boolean hasBrackets = host.startsWith("[") && host.endsWith("]");
        return hasBrackets ? host.substring(1, host.length() - 1) : host;
    }

    /**
     * Parses the keys. Errors give only the index, because a line may contain a secret by mistake.
     */
    public static List<ApiKey> keys(Settings settings) {
        List<ApiKey> keys = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (String line : settings.list(Setting.HTTP_KEYS)) {
            String place = "number " + (keys.size() + 1) + " of http.keys ";
            ApiKey key = ApiKey.read(line, Systems.IN_GRANTS)
                    .orElseThrow(() -> new SettingsException(
                            place + "is not id:tenant:scopes:hash;" + " make one with --new-key"));
            if (!ids.add(key.id())) {
                throw new SettingsException(place + "has the id of an earlier one");
            }
            keys.add(key);
        }
        return List.copyOf(keys);
    }

    private static List<String> origins(Settings settings) {
        List<String> origins = settings.list(Setting.HTTP_ORIGINS);
        for (String origin : origins) {
            if (!ORIGIN.matcher(origin).matches()) {
                throw new SettingsException("http.origins has origins as browsers send them, like"
                        + " https://admin.example, in lower case and without a path or"
                        + " *; not "
                        + origin);
            }
        }
        return origins;
    }

    private static Optional<TlsFiles> tls(Settings settings) {
        String certificate = settings.text(Setting.HTTP_TLS_CERTIFICATE);
        String key = settings.text(Setting.HTTP_TLS_KEY);
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new SettingsException("http.tls.certificate and http.tls.key go together");
        }
        return certificate.isEmpty() ? Optional.empty() : Optional.of(new TlsFiles(certificate, key));
    }

    /** The connection limit that the settings ask for. */
    public static int connections(Settings settings) {
        int named = settings.number(Setting.HTTP_CONNECTIONS, 0, MIB);
        return named == 0 ? USUAL_CONNECTIONS : named;
    }

    /** If open files or memory lower the connection limit, the per-address limit scales with it. */
    private static HttpSizes sizes(Settings settings, MemoryBudget memory) {
        int fitting = FileLimit.connections(memory.connections(), FileLimit.max());
        int wanted = Math.max(connections(settings), settings.isDefault(Setting.HTTP_CONNECTIONS) ? fitting : 0);
        int named = settings.number(Setting.HTTP_ADDRESS_CONNECTIONS, 0, MIB);
        int ofAddress = named == 0 ? Math.max(USUAL_CONNECTIONS, wanted) / 2 : named;
        int connections = Math.min(wanted, fitting);
        long part = Math.max(1, (long) ofAddress * connections / wanted);
        return new HttpSizes(
                settings.number(Setting.HTTP_BODY_BYTES, 1_024, MIB),
                (int) Math.min(
                        Integer.MAX_VALUE, memory.pool(MemoryPart.REQUESTS).limit()),
                settings.number(Setting.HTTP_HEADER_BYTES, 1_024, MIB),
                settings.number(Setting.HTTP_LINE_BYTES, 256, MIB),
                connections,
                (int) part);
    }

    private static HttpTimes times(Settings settings) {
        return new HttpTimes(
                seconds(settings, Setting.HTTP_HEADER_SECONDS),
                seconds(settings, Setting.HTTP_BODY_SECONDS),
                seconds(settings, Setting.HTTP_IDLE_SECONDS));
    }

    private static StreamLimits stream(Settings settings) {
        return new StreamLimits(
                settings.number(Setting.HTTP_STREAM_REQUESTS, 1, MIB),
                settings.number(Setting.HTTP_STREAM_BYTES, 1_024, MIB),
                settings.number(Setting.HTTP_STREAM_QUEUE, 1_024, 1_024 * MIB),
                seconds(settings, Setting.HTTP_STREAM_SECONDS));
    }

    private static Duration seconds(Settings settings, Setting setting) {
        return Duration.ofSeconds(settings.number(setting, 1, SECONDS_MAX));
    }
}
