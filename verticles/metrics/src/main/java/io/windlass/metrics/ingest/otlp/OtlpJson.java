package io.windlass.metrics.ingest.otlp;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.ProtobufBuffer;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Rewrites a request in JSON as protobuf. It skips unknown members, as OTLP demands. The library's {@code JsonFormat}
 * would hold the whole body as a tree.
 */
public final class OtlpJson {

    private static final int DIGITS_MAX = 40;

    /** The prefix of the only enum, which senders may leave out. */
    private static final String TEMPORALITY = "AGGREGATION_TEMPORALITY_";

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

    private OtlpJson(JsonParser in, Arrival arrival) {
        this.in = in;
        this.arrival = arrival;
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
            json.members(MetricsData.getDescriptor());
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

    /** The field of a name; null for none, and for exemplars, which are not kept and whose ids are not base64. */
    private static FieldDescriptor field(Descriptor message, String name) {
        for (FieldDescriptor field : message.getFields()) {
            if (name.equals(field.getJsonName()) || name.equals(field.getName())) {
                return name.equals("exemplars") ? null : field;
            }
        }
        return null;
    }

    private void members(Descriptor message) throws IOException {
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            FieldDescriptor member = field(message, in.currentName());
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

    private void value(FieldDescriptor member) throws IOException {
        boolean isMessage = member.getType() == FieldDescriptor.Type.MESSAGE;
        JsonToken token = in.currentToken();
        if (isMessage ? token != JsonToken.START_OBJECT : !token.isScalarValue()) {
            throw wrong(member);
        }
        if (isMessage) {
            int start = out.begin(Fields.tag(member.getNumber(), Fields.BYTES));
            members(member.getMessageType());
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

    private void scalar(FieldDescriptor member) throws IOException {
        int tag = Fields.tag(member.getNumber(), member.getLiteType().getWireType());
        switch (member.getType()) {
            case STRING -> out.field(tag, in.getText());
            case BYTES -> out.field(tag, in.getBinaryValue());
            case DOUBLE -> out.put(tag).fixed(Double.parseDouble(in.getText()));
            case FIXED64, SFIXED64 -> out.put(tag).fixedBits(whole());
            case BOOL -> out.put(tag).varint(in.getBooleanValue() ? 1 : 0);
            case SINT32 -> out.put(tag).varint(CodedOutputStream.encodeZigZag64(whole()));
            case ENUM -> {
                var named = member.getEnumType()
                        .findValueByName(TEMPORALITY + in.getText().replace(TEMPORALITY, ""));
                out.put(tag).varint(named == null ? whole() : named.getNumber());
            }
            default -> out.put(tag).varint(whole());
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

    private static WireException wrong(FieldDescriptor member) {
        return new WireException("the member " + member.getJsonName() + " has a value of the wrong type");
    }
}
