package io.windlass.server.imports.prometheus;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.windlass.metrics.RemoteRead;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Asks a running Prometheus for its series and samples. */
final class PrometheusServer {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<Map<String, String>> LABELS = new TypeReference<>() {};
    private static final int ERROR_BYTES = 300;

    private final SourceConnections source;

    PrometheusServer(SourceConnections source) {
        this.source = source;
    }

    Map<String, String> externalLabels() throws IOException {
        String text = data("status/config").path("yaml").asText();
        Map<String, String> labels = new TreeMap<>();
        ConfigFile.parse("the configuration of Prometheus", text)
                .at("/global/external_labels")
                .properties()
                .forEach(one -> labels.put(one.getKey(), one.getValue().asText()));
        return labels;
    }

    /** Before 2.44, Prometheus stores native histograms but leaves them out of remote read. */
    boolean hidesHistograms() throws IOException {
        return data("status/buildinfo").path("version").asText().matches("2\\.4[0-3]\\..*")
                && data("status/flags").path("enable-feature").asText().contains("native-histograms");
    }

    /** The type of each metric that it scrapes. */
    Map<String, String> types() throws IOException {
        Map<String, String> types = new TreeMap<>();
        data("metadata")
                .properties()
                .forEach(one ->
                        types.put(one.getKey(), one.getValue().at("/0/type").asText()));
        return types;
    }

    /** Whether it may have a sample up to that time; it answers by whole blocks. */
    boolean hasSamplesUntil(long toMillis) throws IOException {
        return !data("labels?" + range(0, toMillis)).isEmpty();
    }

    /** Streams the labels of the series that may have samples in a range. */
    void series(String selector, long fromMillis, long toMillis, Consumer<Map<String, String>> each)
            throws IOException {
        String path = "series?match%5B%5D=" + encoded(selector) + "&" + range(fromMillis, toMillis);
        try (InputStream body = body(source.get(path));
                JsonParser in = JSON.createParser(body)) {
            in.nextToken();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                boolean isData = in.currentName().equals("data");
                if (in.nextToken() == JsonToken.START_ARRAY && isData) {
                    while (in.nextToken() == JsonToken.START_OBJECT) {
                        each.accept(in.readValueAs(LABELS));
                    }
                }
                in.skipChildren();
            }
        }
    }

    /**
     * The response of remote read, cut behind its limit; empty if Prometheus finds it too large.
     */
    Optional<byte[]> read(byte[] request) throws IOException {
        HttpURLConnection call = source.post("read", request);
        if (call.getResponseCode() == HttpURLConnection.HTTP_BAD_REQUEST) {
            IOException refusal = refusal(call);
            if (refusal.getMessage().contains("exceeded sample limit")) {
                return Optional.empty();
            }
            throw refusal;
        }
        try (InputStream in = body(call)) {
            return Optional.of(in.readNBytes(RemoteRead.RESPONSE_BYTES_MAX + 1));
        }
    }

    private JsonNode data(String path) throws IOException {
        try (InputStream in = body(source.get(path))) {
            return JSON.readTree(in).path("data");
        }
    }

    private static InputStream body(HttpURLConnection call) throws IOException {
        if (call.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw refusal(call);
        }
        return call.getInputStream();
    }

    private static IOException refusal(HttpURLConnection call) throws IOException {
        int status = call.getResponseCode();
        String why;
        try (InputStream in = call.getErrorStream()) {
            byte[] start = in == null ? new byte[0] : in.readNBytes(ERROR_BYTES);
            why = new String(start, StandardCharsets.UTF_8).replaceAll("[\\s\\p{Cntrl}]+", " ");
        }
        if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
            why = "give --source-login-file or --source-token-file";
        }
        return new IOException(
                "Prometheus answers %s with %d: %s".formatted(call.getURL().getPath(), status, why.strip()));
    }

    private static String range(long fromMillis, long toMillis) {
        return "start=" + Instant.ofEpochMilli(fromMillis) + "&end=" + Instant.ofEpochMilli(toMillis);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
