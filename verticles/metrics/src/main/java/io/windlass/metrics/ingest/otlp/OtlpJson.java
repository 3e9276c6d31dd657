package io.windlass.metrics.ingest.otlp;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.ProtobufBuffer;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rewrites a request in JSON as protobuf. It skips unknown members, as OTLP demands. */
public final class OtlpJson {
    /** Message, member, field number and type of all that {@link OtlpRequest} reads. */
    private static final String SCHEMA = """
            Request: resourceMetrics 1 Resources
            Resources: resource 1 Resource, scopeMetrics 2 Scope
            Resource: attributes 1 Pair
            Scope: metrics 2 Metric
            Metric: name 1 text, description 2 text, unit 3 text, gauge 5 Numbers, sum 7 Numbers
            Metric: histogram 9 Histograms, exponentialHistogram 10 Exponentials
            Metric: summary 11 Summaries
            Numbers: dataPoints 1 Number, aggregationTemporality 2 temporality, isMonotonic 3 flag
            Histograms: dataPoints 1 Histogram, aggregationTemporality 2 temporality
            Exponentials: dataPoints 1 Exponential, aggregationTemporality 2 temporality
            Summaries: dataPoints 1 Summary
            Number: attributes 7 Pair, timeUnixNano 3 fixed, asDouble 4 f64, asInt 6 fixed
            Number: flags 8 varint
            Histogram: attributes 9 Pair, timeUnixNano 3 fixed, count 4 fixed, sum 5 f64
            Histogram: bucketCounts 6 fixed, explicitBounds 7 f64, flags 10 varint
            Exponential: attributes 1 Pair, timeUnixNano 3 fixed, count 4 fixed, sum 5 f64
            Exponential: scale 6 signed, zeroCount 7 fixed, positive 8 Side, negative 9 Side
            Exponential: flags 10 varint, zeroThreshold 14 f64
            Side: offset 1 signed, bucketCounts 2 varint
            Summary: attributes 7 Pair, timeUnixNano 3 fixed, count 4 fixed, sum 5 f64
            Summary: quantileValues 6 Quantile, flags 8 varint
            Quantile: quantile 1 f64, value 2 f64
            Pair: key 1 text, value 2 Value
            Value: stringValue 1 text, boolValue 2 flag, intValue 3 varint, doubleValue 4 f64
            Value: arrayValue 5 Values, kvlistValue 6 Pairs, bytesValue 7 bytes
            Values: values 1 Value
            Pairs: values 1 Pair
            """;

    private static final Map<String, Map<String, Member>> MESSAGES = messages();
    private static final List<String> TEMPORALITIES = List.of("UNSPECIFIED", "DELTA", "CUMULATIVE");
    private static final int DIGITS_MAX = 40;

    /** A buffer that doubles, the one that it replaces, and the copy at the end. */
    private static final int COPIES = 3;

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(100)
                    .maxStringLength(1 << 20)
                    .build())
            .build();

    private final JsonParser in;
    private final Arrival arrival;
    private final ProtobufBuffer out = new ProtobufBuffer();
    private int counted;

    private record Member(String name, int field, String type) {}

    private OtlpJson(JsonParser in, Arrival arrival) {
        this.in = in;
        this.arrival = arrival;
    }

    private static Map<String, Map<String, Member>> messages() {
        Map<String, Map<String, Member>> all = new HashMap<>();
        for (String line : SCHEMA.lines().toList()) {
            String[] sides = line.split(": ", 2);
            Map<String, Member> members = all.computeIfAbsent(sides[0], first -> new HashMap<>());
            for (String text : sides[1].split(", ", -1)) {
                String[] words = text.split(" ", 3);
                Member member = new Member(words[0], Integer.parseInt(words[1]), words[2]);
                members.put(words[0], member);
                members.put(words[0].replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT), member);
            }
        }
        return all;
    }

    /**
     * The same request as protobuf.
     *
     * @param arrival counts the result
     * @throws WireException if the body is malformed
     */
    public static byte[] toProtobuf(byte[] body, Arrival arrival) {
        try (JsonParser in = JSON.createParser(body)) {
            OtlpJson json = new OtlpJson(in, arrival);
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new WireException("the body is not a JSON object");
            }
            json.members("Request");
            if (in.nextToken() != null) {
                throw new WireException("the body goes on after its JSON object");
            }
            return json.out.toBytes();
        } catch (JsonProcessingException malformed) {
            throw new WireException("the body is not JSON: " + malformed.getOriginalMessage());
        } catch (IOException malformed) {
            throw new WireException("the body is not JSON in UTF-8");
        }
    }

    private void members(String message) throws IOException {
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            Member member = MESSAGES.get(message).get(in.currentName());
            JsonToken token = in.nextToken();
            if (member == null || token == JsonToken.VALUE_NULL) {
                in.skipChildren();
            } else if (token == JsonToken.START_ARRAY) {
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    value(member);
                }
            } else {
                value(member);
            }
        }
    }

    private void value(Member member) throws IOException {
        boolean isMessage = MESSAGES.containsKey(member.type());
        JsonToken token = in.currentToken();
        if (isMessage ? token != JsonToken.START_OBJECT : !token.isScalarValue()) {
            throw wrong(member);
        }
        if (isMessage) {
            int start = out.begin(Fields.tag(member.field(), Fields.BYTES));
            members(member.type());
            out.end(start);
        } else {
            try {
                scalar(member);
            } catch (NumberFormatException | ArithmeticException malformed) {
                throw wrong(member);
            }
        }
        if (out.length() > counted) {
            int next = out.length() + out.length() / 8;
            arrival.take((long) COPIES * (next - counted));
            counted = next;
        }
    }

    private void scalar(Member member) throws IOException {
        int bytes = Fields.tag(member.field(), Fields.BYTES);
        int fixed = Fields.tag(member.field(), Fields.FIXED);
        int varint = Fields.tag(member.field(), Fields.VARINT);
        switch (member.type()) {
            case "text" -> out.field(bytes, in.getText());
            case "bytes" -> out.field(bytes, in.getBinaryValue());
            case "f64" -> out.put(fixed).fixed(Double.parseDouble(in.getText()));
            case "fixed" -> out.put(fixed).fixedBits(whole());
            case "flag" -> out.put(varint).varint(in.getBooleanValue() ? 1 : 0);
            case "signed" -> out.put(varint).varint(whole() << 1 ^ whole() >> (Long.SIZE - 1));
            case "temporality" -> {
                int named = TEMPORALITIES.indexOf(in.getText().replace("AGGREGATION_TEMPORALITY_", ""));
                out.put(varint).varint(named < 0 ? whole() : named);
            }
            default -> out.put(varint).varint(whole());
        }
    }

    /** The bits of a 64-bit integer with or without a sign, from a number or a string. */
    private long whole() throws IOException {
        if (in.getTextLength() > DIGITS_MAX) {
            throw new NumberFormatException();
        }
        BigDecimal number = new BigDecimal(in.getText());
        if (Math.abs((long) number.scale()) > DIGITS_MAX) {
            throw new NumberFormatException();
        }
        BigInteger whole = number.toBigIntegerExact();
        return whole.signum() > 0 && whole.bitLength() == Long.SIZE ? whole.longValue() : whole.longValueExact();
    }

    private static WireException wrong(Member member) {
        return new WireException("the member " + member.name() + " has a value of the wrong type");
    }
}
