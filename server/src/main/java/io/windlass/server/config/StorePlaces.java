package io.windlass.server.config;

import io.windlass.edge.disk.DirectoryStore;
import io.windlass.edge.external.s3.S3Place;
import io.windlass.edge.external.s3.S3Settings;
import io.windlass.edge.external.s3.S3Store;
import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.edge.store.ObjectStores;
import io.windlass.kernel.ports.ObjectStore;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Opens buckets and directories as object stores, each one once. Any thread that may wait. */
public final class StorePlaces implements ObjectStores {
    private final Supplier<Settings> settings;
    private final Map<String, String> variables;
    private final Map<String, ObjectStore> open = new HashMap<>();

    /**
     * @param settings asked only for a bucket
     * @param variables the environment, for the variables of Amazon's tools
     */
    public StorePlaces(Supplier<Settings> settings, Map<String, String> variables) {
        this.settings = settings;
        this.variables = variables;
    }

    /** Whether a place is meant as a bucket, and not as a directory. */
    public static boolean isBucket(String place) {
        return place.contains("://");
    }

    /**
     * The one spelling of a place: an absolute path, or a bucket without a final slash.
     *
     * @param name of the setting or option, for the error
     */
    public static String normal(String name, String place) {
        if (!isBucket(place) && !place.isEmpty() && !place.matches("(?is).*(\\bs3:/|\\p{Cntrl}).*")) {
            return Path.of(place).toAbsolutePath().normalize().toString();
        }
        return S3Place.read(place)
                .orElseThrow(() -> new SettingsException(name + " is a directory, or like s3://bucket/prefix"))
                .toString();
    }

    @Override
    public synchronized ObjectStore at(String place) throws IOException {
        if (!open.containsKey(place)) {
            open.put(
                    place,
                    isBucket(place)
                            ? S3Store.open(
                                    s3(settings.get(), variables),
                                    S3Place.read(place).orElseThrow())
                            : new DirectoryStore(Path.of(place)));
        }
        return open.get(place);
    }

    /** A key, its secret and its token come from one source: the settings, else the environment. */
    private static List<String> login(Settings settings, Map<String, String> variables) {
        List<String> login = Stream.of(Setting.S3_KEY, Setting.S3_SECRET, Setting.S3_TOKEN)
                .map(settings::text)
                .toList();
        boolean isUnset = login.stream().allMatch(String::isEmpty);
        if (settings.matching(Setting.S3_CREDENTIALS, "key|sdk", "key or sdk").equals("sdk")) {
            if (!isUnset) {
                throw new SettingsException("s3.credentials is sdk: remove s3.key, s3.secret and s3.token");
            }
            return login;
        }
        if (isUnset) {
            login = Stream.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN")
                    .map(name -> variables.getOrDefault(name, ""))
                    .toList();
        }
        if (login.get(0).isBlank() || login.get(1).isBlank()) {
            throw new SettingsException("an object store needs s3.key and s3.secret, or AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY, or s3.credentials=sdk for a role");
        }
        return login;
    }

    static S3Settings s3(Settings settings, Map<String, String> variables) {
        List<String> login = login(settings, variables);
        Optional<URI> endpoint = first(
                        settings.text(Setting.S3_ENDPOINT), variables, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                .map(StorePlaces::endpoint);
        String region = first(settings.text(Setting.S3_REGION), variables, "AWS_REGION", "AWS_DEFAULT_REGION")
                .orElse("us-east-1");
        if (!region.matches("[A-Za-z0-9-]{1,63}")) {
            throw new SettingsException("s3.region is like eu-central-1, not " + region);
        }
        boolean isPathStyle = switch (settings.text(Setting.S3_ADDRESSING)) {
            case "auto" -> endpoint.isPresent();
            case "path" -> true;
            case "host" -> false;
            default -> throw new SettingsException("s3.addressing is auto, path or host");
        };
        return new S3Settings(
                endpoint,
                region,
                isPathStyle,
                login.get(0).strip(),
                login.get(1).strip(),
                login.get(2).strip(),
                OutboundConfig.of(settings, true, false));
    }

    private static Optional<String> first(String setting, Map<String, String> variables, String... names) {
        return Stream.concat(Stream.of(setting), Stream.of(names).map(name -> variables.getOrDefault(name, "")))
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** The error omits the address, which may contain a password. */
    private static URI endpoint(String text) {
        if (HttpUrl.read(text)
                        .filter(url -> url.login().isEmpty() && url.target().equals("/"))
                        .isEmpty()
                || text.contains("#")
                || URI.create(text).getHost() == null) {
            throw new SettingsException("s3.endpoint is like https://s3.example.org or"
                    + " http://10.0.0.5:8333, without a login, a bucket or an underscore");
        }
        return URI.create(text);
    }
}
