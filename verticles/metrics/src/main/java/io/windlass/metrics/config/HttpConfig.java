package io.windlass.metrics.config;

import io.windlass.base.wire.Urls;
import io.windlass.edge.node.outbound.HttpUrl;
import io.windlass.kernel.effect.HttpOptions;
import io.windlass.kernel.effect.HttpOptions.Header;
import io.windlass.kernel.effect.HttpOptions.Login;
import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the {@code http_config} of Prometheus and Alertmanager. */
public final class HttpConfig {
    private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0A-\\x1F\\x7F]");
    private static final List<String> VERSIONS = List.of("TLS10", "TLS11", "TLS12", "TLS13");
    private static final Set<String> RESERVED = Set.of(
            "authorization",
            "host",
            "content-encoding",
            "content-length",
            "content-type",
            "transfer-encoding",
            "upgrade",
            "user-agent",
            "connection",
            "keep-alive",
            "proxy-authenticate",
            "proxy-authorization",
            "www-authenticate",
            "accept-encoding",
            "x-prometheus-scrape-timeout-seconds");

    private HttpConfig() {}

    /**
     * Reads the members of an HTTP client. A scrape job has others beside them, so the caller
     * {@link Section#end ends} the section, and refuses {@link Section#files} of a tenant
     * other than 0.
     */
    public static HttpOptions read(Section config) {
        refuseProxy(config);
        if (config.flag("enable_http2", false)) {
            config.warn("enable_http2", "requests use HTTP/1.1");
        }
        return new HttpOptions(
                login(config),
                headers(config.section("http_headers")),
                tls(config.section("tls_config")),
                config.flag("follow_redirects", true));
    }

    /** A member with an {@code http} or {@code https} URL. */
    public static String url(Section config, String name) {
        String url = config.text(name).orElse("");
        if (HttpUrl.read(url).isEmpty()) {
            throw config.invalid(name, "it has to be an http or https URL");
        }
        if (Urls.hasMask(url)) {
            throw config.invalid(name, Urls.maskRefusal("it"));
        }
        return url;
    }

    private static void refuseProxy(Section config) {
        String instead = "a proxy is a setting of the node: set outbound.proxy and outbound.direct";
        for (String name : List.of("proxy_url", "no_proxy", "proxy_connect_header")) {
            if (config.has(name)) {
                config.unsupported(name, instead);
            }
        }
        if (config.flag("proxy_from_environment", false)) {
            config.unsupported("proxy_from_environment", instead);
        }
    }

    private static Optional<Login> login(Section config) {
        List<Login> logins = new ArrayList<>();
        if (config.has("basic_auth")) {
            Section basic = config.section("basic_auth");
            logins.add(new HttpOptions.Basic(secret(basic, "username"), secret(basic, "password")));
            basic.end();
        }
        if (config.has("authorization")) {
            logins.add(credentials(config.section("authorization")));
        }
        Secret token = line(config, "bearer_token");
        if (!token.isEmpty()) {
            logins.add(new HttpOptions.Credentials("Bearer", token));
        }
        if (config.has("oauth2")) {
            logins.add(grant(config.section("oauth2")));
        }
        if (logins.size() > 1) {
            throw config.invalid(
                    "authorization", "give only one of basic_auth, authorization, bearer_token and oauth2");
        }
        return logins.stream().findFirst();
    }

    private static Login credentials(Section given) {
        String type = given.text("type")
                .filter(text -> !text.isBlank())
                .orElse("Bearer")
                .strip();
        if (!TOKEN.matcher(type).matches() || type.equalsIgnoreCase("basic")) {
            throw given.invalid("type", "it has to be a word such as Bearer; or use basic_auth");
        }
        Login login = new HttpOptions.Credentials(type, line(given, "credentials"));
        given.end();
        return login;
    }

    private static Login grant(Section grant) {
        refuseProxy(grant);
        Map<String, String> parameters = grant.textsByName("endpoint_params");
        if (grant.has("scopes")) {
            parameters.put("scope", String.join(" ", grant.texts("scopes")));
        }
        if (!grant.text("grant_type").orElse("client_credentials").equals("client_credentials")) {
            grant.unsupported("grant_type", "only client_credentials is supported");
        }
        if (!grant.has("client_id")) {
            throw grant.invalid("client_id", "it is missing");
        }
        Login login = new HttpOptions.ClientGrant(
                url(grant, "token_url"),
                Secret.of(grant.text("client_id").orElseThrow()),
                secret(grant, "client_secret"),
                parameters,
                tls(grant.section("tls_config")));
        grant.end();
        return login;
    }

    private static void checkHeader(Section all, String name) {
        if (!TOKEN.matcher(name).matches() || RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
            throw all.invalid(name, "this header cannot be set");
        }
    }

    /** Reads headers that have one text each. */
    public static Map<String, String> plainHeaders(Section all) {
        all.names().forEach(name -> checkHeader(all, name));
        return all.names().stream()
                .collect(Collectors.toMap(name -> name, name -> line(all, name).text()));
    }

    private static List<Header> headers(Section all) {
        List<Header> headers = new ArrayList<>();
        for (String name : all.names()) {
            checkHeader(all, name);
            Section header = all.section(name);
            for (String kind : List.of("values", "secrets")) {
                for (String text : header.texts(kind)) {
                    Secret value = Secret.of(unmasked(header, kind, text));
                    headers.add(new Header(name, line(header, kind, value)));
                }
            }
            for (String file : header.texts("files")) {
                headers.add(new Header(name, new Secret("", header.file("files", file))));
            }
            header.end();
        }
        return List.copyOf(headers);
    }

    /** Reads and ends a {@code tls_config}. */
    public static Tls tls(Section config) {
        Secret certificate = pem(config, "cert");
        Secret key = pem(config, "key");
        if (certificate.isEmpty() != key.isEmpty()) {
            throw config.invalid("key", "give both the client's certificate and its key");
        }
        String serverName = config.text("server_name").orElse("");
        if (!serverName.matches("[\\w.:-]*")) {
            throw config.invalid("server_name", "it has to be a host name");
        }
        int first = Math.max(0, version(config, "min_version", "TLS12"));
        int last = version(config, "max_version", "TLS13");
        if (last < first) {
            throw config.invalid("max_version", "it has to be TLS12, min_version or later");
        }
        Tls tls = new Tls(
                pem(config, "ca"),
                certificate,
                key,
                serverName,
                config.flag("insecure_skip_verify", false),
                Tls.USUAL.protocols().subList(first, last + 1));
        config.end();
        return tls;
    }

    /** The place of a version among those that the node speaks; negative for older ones. */
    private static int version(Section config, String name, String usual) {
        int place = VERSIONS.indexOf(config.text(name).orElse(usual));
        if (place < 0) {
            throw config.invalid(name, "it has to be one of " + VERSIONS);
        }
        int spoken = place - VERSIONS.indexOf("TLS12");
        if (spoken < 0) {
            config.warn(name, "connections use TLS 1.2 or later");
        }
        return spoken;
    }

    private static Secret pem(Section config, String name) {
        Secret pem = secret(config, name);
        if (!pem.text().isEmpty() && !pem.text().contains("-----BEGIN ")) {
            throw config.invalid(name, "it has to be PEM; a path goes into " + name + "_file");
        }
        return pem;
    }

    /** A secret that goes into a header. */
    private static Secret line(Section config, String name) {
        Secret secret = secret(config, name);
        return line(config, name, new Secret(secret.text().strip(), secret.file()));
    }

    private static Secret line(Section config, String name, Secret secret) {
        if (CONTROL.matcher(secret.text()).find()) {
            throw config.invalid(name, "a header cannot hold line breaks or control characters");
        }
        return secret;
    }

    /** The member {@code name}, or the file that {@code name_file} names. */
    public static Secret secret(Section config, String name) {
        String text = unmasked(config, name, config.text(name).orElse(""));
        String member = name + "_file";
        if (config.has(name + "_ref")) {
            config.unsupported(name + "_ref", "give " + name + " or " + member);
        }
        if (!config.has(member)) {
            return Secret.of(text);
        }
        if (!text.isEmpty()) {
            throw config.invalid(name, "give either it or " + member);
        }
        return new Secret("", config.file(member, config.text(member).orElseThrow()));
    }

    private static String unmasked(Section config, String name, String text) {
        if (text.equals(Secrets.MASK)) {
            throw config.invalid(name, "it is masked as " + Secrets.MASK + ": send the real one");
        }
        return text;
    }
}
