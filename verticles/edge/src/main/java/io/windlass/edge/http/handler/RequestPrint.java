package io.windlass.edge.http.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.windlass.base.wire.Hashes;
import io.windlass.edge.request.KeyUse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The hashes that tell a retry from another request. They are logged, so their computation never changes. Spacing and
 * the order of members do not count, nor does the order of a batch whose items have ids. Used by one thread at a time.
 */
final class RequestPrint {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();
    private static final int PARTS_MAX = 64;
    private static final Pattern LAST_ZEROS = Pattern.compile("(?:(\\.\\d*[1-9])|\\.)0+$");

    /** The name of the part for the query, the precondition, and a body without members. */
    private static final String REST = "";

    private final Map<String, Long> parts = new TreeMap<>();
    private final boolean isOrder;

    /**
     * Hashes a request; {@code head} has its query and precondition.
     *
     * @param isOrder leaves out the manner of execution, nulls, and the last zeros of amounts, as an id of money does
     */
    RequestPrint(KeyUse use, String key, String head, byte[] body, boolean isLines, boolean isOrder) {
        this.isOrder = isOrder;
        try (JsonParser in = JSON.createParser(body)) {
            boolean isOrdered = !use.isBatch() || use.id().isEmpty();
            if (!isLines && in.nextToken() != null) {
                addMembers(in, isOrdered);
            }
            parts.merge(REST, hashItems(in, isOrdered), Long::sum);
        } catch (IOException notJson) {
            parts.clear();
            parts.put(REST, Hashes.sha256Of128(body).low());
        }
        if (isOrder) {
            parts.keySet().removeAll(List.of("wait", "strategy"));
            parts.values().removeIf(value -> value == ~hash("null"));
        }
        use.id().ifPresent(id -> parts.remove(id, hash(key)));
        parts.merge(REST, hash(head), Long::sum);
        // The log lacks the key, so its readers cannot guess a short value from its hash.
        parts.replaceAll((name, value) -> hash(key + "\n" + name + "\n" + value));
    }

    List<Long> hashes() {
        return List.copyOf(parts.values());
    }

    /** Whether the request with the hashes {@code first} can differ only in its members. */
    boolean hasHeadOf(List<Long> first) {
        return first.contains(parts.get(REST));
    }

    /** The members that the request with the hashes {@code first} lacks, or has with another value. */
    List<String> differences(List<Long> first) {
        return parts.keySet().stream()
                .filter(name -> !name.equals(REST) && !first.contains(parts.get(name)))
                .toList();
    }

    private void addMembers(JsonParser in, boolean isOrdered) throws IOException {
        if (!in.isExpectedStartObjectToken()) {
            parts.put(REST, hashValue(in, true));
            return;
        }
        while (in.nextValue() != JsonToken.END_OBJECT) {
            parts.merge(in.currentName(), hashValue(in, isOrdered), Long::sum);
            if (parts.size() > PARTS_MAX) {
                throw new IOException("too many members");
            }
        }
    }

    private long hashValue(JsonParser in, boolean isOrdered) throws IOException {
        if (in.isExpectedStartArrayToken()) {
            return hashItems(in, isOrdered);
        }
        if (!in.isExpectedStartObjectToken()) {
            boolean isAmount = isOrder && "amount".equals(in.currentName());
            String text = isAmount ? LAST_ZEROS.matcher(in.getText()).replaceFirst("$1") : in.getText();
            return in.hasToken(JsonToken.VALUE_STRING) ? hash(text) : ~hash(text);
        }
        long sum = 0;
        while (in.nextValue() != JsonToken.END_OBJECT) {
            sum += Hashes.mix(Hashes.mix(hash(in.currentName())) + hashValue(in, true));
        }
        return sum;
    }

    /** Hashes the values up to the end of a list or of the body. */
    private long hashItems(JsonParser in, boolean isOrdered) throws IOException {
        long sum = 1;
        while (in.nextToken() != null && !in.hasToken(JsonToken.END_ARRAY)) {
            sum = (isOrdered ? Hashes.mix(sum) : sum) + Hashes.mix(~hashValue(in, true));
        }
        return sum;
    }

    private static long hash(String text) {
        return Hashes.ofTenantText(0, text).low();
    }
}
