package io.windlass.edge.http.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Sha256;
import io.windlass.base.wire.Sink;
import io.windlass.edge.json.JsonScanner;
import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.packed.ItemTexts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The hashes that tell a retry from another request. They are logged, so their computation never changes. Spacing and
 * the order of members do not count, nor does the order of a batch whose items have ids. Used by one thread at a time.
 */
final class RequestPrint {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();
    private static final int PARTS_MAX = 64;
    private static final long NO_ITEMS = 1;
    private static final long NO_HEAD = Hashes.ofTenantText(0, " ").low();
    private static final long NULL = ~Hashes.ofTenantText(0, "null").low();

    /** The name of the part for the query, the precondition, and a body without members. */
    private static final String REST = "";

    private final Map<String, Long> parts = new TreeMap<>();
    private final Sha256 sha256 = new Sha256();
    private final Sink text = new Sink(128);
    private final boolean isOrder;

    /**
     * Hashes a request; {@code head} has its query and precondition.
     *
     * @param isOrder leaves out the manner of execution, nulls, and the last zeros of amounts, as an id of money does
     */
    RequestPrint(KeyUse use, String key, String head, byte[] body, boolean isLines, boolean isOrder) {
        this.isOrder = isOrder;
        if (isLines || !scan(body)) {
            parts.clear();
            parse(body, isLines, !use.isBatch() || use.id().isEmpty());
        }

        if (isOrder) {
            parts.remove("wait");
            parts.remove("strategy");
            parts.values().removeIf(value -> value == NULL);
        }
        if (use.id().isPresent() && parts.containsKey(use.id().get())) {
            parts.remove(use.id().get(), hash(key));
        }
        parts.merge(REST, head.equals(" ") ? NO_HEAD : hash(head), Long::sum);
        // The log lacks the key, so its readers cannot guess a short value from its hash.
        byte[] salt = key.getBytes(StandardCharsets.UTF_8);
        parts.replaceAll((name, value) -> {
            begin().raw(salt)
                    .u8('\n')
                    .raw(name.getBytes(StandardCharsets.UTF_8))
                    .u8('\n')
                    .decimal(value);
            return end();
        });
    }

    /** Hashes an object of plain strings as {@link #parse} does; false for any other body. */
    private boolean scan(byte[] body) {
        JsonScanner in = new JsonScanner(body);
        for (char opener = '{'; in.takes(opener) && parts.size() < PARTS_MAX; opener = ',') {
            Optional<String> name = plainText(in, body);
            Optional<String> value = name.isPresent() && in.takes(':') ? plainText(in, body) : Optional.empty();
            if (value.isEmpty()) {
                return false;
            }
            parts.merge(name.get(), hashText(name.get(), value.get()), Long::sum);
            if (in.takes('}')) {
                parts.merge(REST, NO_ITEMS, Long::sum);
                return in.isAtEnd();
            }
        }
        return false;
    }

    private static Optional<String> plainText(JsonScanner in, byte[] body) {
        int start = in.plainText();
        int length = in.position() - 1 - start;
        return start < 0 || length > ItemTexts.CHARS_MAX
                ? Optional.empty()
                : Optional.of(new String(body, start, length, StandardCharsets.ISO_8859_1));
    }

    private void parse(byte[] body, boolean isLines, boolean isOrdered) {
        try (JsonParser in = JSON.createParser(body)) {
            if (!isLines && in.nextToken() != null) {
                addMembers(in, isOrdered);
            }
            parts.merge(REST, hashItems(in, isOrdered), Long::sum);
        } catch (IOException notJson) {
            parts.clear();
            parts.put(REST, Hashes.sha256Of128(body).low());
        }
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
            long hash = hashText(in.currentName(), in.getText());
            return in.hasToken(JsonToken.VALUE_STRING) ? hash : ~hash;
        }
        long sum = 0;
        while (in.nextValue() != JsonToken.END_OBJECT) {
            sum += Hashes.mix(Hashes.mix(hash(in.currentName())) + hashValue(in, true));
        }
        return sum;
    }

    /** Hashes the values up to the end of a list or of the body. */
    private long hashItems(JsonParser in, boolean isOrdered) throws IOException {
        long sum = NO_ITEMS;
        while (in.nextToken() != null && !in.hasToken(JsonToken.END_ARRAY)) {
            sum = (isOrdered ? Hashes.mix(sum) : sum) + Hashes.mix(~hashValue(in, true));
        }
        return sum;
    }

    private long hashText(String member, String value) {
        return hash(isOrder && "amount".equals(member) ? withoutLastZeros(value) : value);
    }

    /** Drops the zeros that end the digits behind a point, and then a point that ends the text. */
    private static String withoutLastZeros(String amount) {
        int end = amount.length();
        while (end > 0 && amount.charAt(end - 1) == '0') {
            end--;
        }
        int point = end - 1;
        while (point >= 0 && amount.charAt(point) >= '0' && amount.charAt(point) <= '9') {
            point--;
        }
        if (end == amount.length() || point < 0 || amount.charAt(point) != '.') {
            return amount;
        }
        return amount.substring(0, point == end - 1 ? point : end);
    }

    private long hash(String value) {
        begin().raw(value.getBytes(StandardCharsets.UTF_8));
        return end();
    }

    /** Begins what {@link Hashes#ofTenantText} hashes for the tenant 0. */
    private Sink begin() {
        text.clear();
        return text.u32(0);
    }

    private long end() {
        return sha256.of(text.array(), 0, text.length()).low();
    }
}
