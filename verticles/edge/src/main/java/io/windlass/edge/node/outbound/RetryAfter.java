package io.windlass.edge.node.outbound;

import io.netty.handler.codec.DateFormatter;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.regex.Pattern;

/** Reads the header {@code Retry-After} (RFC 9110, section 10.2.3). */
public final class RetryAfter {
    /** A longer pause would outlast the retries of an alert. */
    private static final long SECONDS_MAX = Duration.ofDays(1).toSeconds();

    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,18}");

    private RetryAfter() {}

    /** The pause that a response asks for, a day at most; 0 if it asks for none. */
    public static long seconds(HttpClientResponse response) {
        String header = response.getHeader(HttpHeaders.RETRY_AFTER);
        return header == null ? 0 : seconds(header.strip(), Instant.now());
    }

    static long seconds(String header, Instant now) {
        if (SECONDS.matcher(header).matches()) {
            return Math.min(Long.parseLong(header), SECONDS_MAX);
        }
        Date date = DateFormatter.parseHttpDate(header);
        return date == null
                ? 0
                : Math.max(0, Math.min(date.toInstant().getEpochSecond() - now.getEpochSecond(), SECONDS_MAX));
    }
}
