package io.windlass.metrics.api;

import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.config.OtlpOptions;
import io.windlass.metrics.ingest.ContentEncoding;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.ingest.otlp.OtlpJson;
import io.windlass.metrics.ingest.otlp.OtlpRequest;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.ProtobufBuffer;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntFunction;

/** The endpoint of OTLP over HTTP. It answers in the format of the request. */
record OtlpApi(RemoteWrite write, IntFunction<OtlpOptions> options) implements ApiHandler.Call {
    static final String OF_PROMETHEUS = "/api/v1/otlp/v1/metrics";
    static final String PROTOBUF = "application/x-protobuf";

    private static final String JSON = "application/json";
    private static final int MESSAGE_BYTES_MAX = 32 << 20;
    private static final int OK = 200;

    /** A full disk gets 503 too, since senders of OTLP do not retry 507. */
    @Override
    public ApiAnswer answer(ApiRequest asked) throws IOException {
        String type =
                asked.parameters().header(Parameters.TYPE).split(";", 2)[0].strip();
        boolean isJson = type.equals(JSON);
        Optional<ContentEncoding> encoding =
                ContentEncoding.of(asked.parameters().header(Parameters.ENCODING));
        if (encoding.isEmpty() || !(isJson || type.equals(PROTOBUF))) {
            return failure(
                    WriteApi.UNSUPPORTED_TYPE,
                    "send " + PROTOBUF + " or " + JSON + ", plain or with gzip",
                    !type.equals(PROTOBUF));
        }
        try (Arrival arrival = write.arrival(asked.tenant())) {
            Optional<byte[]> body = encoding.get().decode(asked.body(), MESSAGE_BYTES_MAX, arrival);
            if (body.isEmpty()) {
                return failure(
                        WriteApi.TOO_LARGE,
                        "the message has more than 32 MiB: send fewer data points at a time",
                        isJson);
            }
            byte[] message = isJson ? OtlpJson.toProtobuf(body.get(), arrival) : body.get();
            return success(
                    new OtlpRequest(write, asked.tenant(), arrival, options.apply(asked.tenant())).store(message),
                    isJson);
        } catch (WireException malformed) {
            return failure(ApiAnswer.BAD_REQUEST, malformed.getMessage(), isJson);
        } catch (NoRoomException | AlertingException passing) {
            return failure(WriteApi.UNAVAILABLE, passing.getMessage(), isJson);
        }
    }

    private static ApiAnswer success(OtlpRequest.Rejected rejected, boolean isJson) {
        JsonObject json = new JsonObject();
        var out = ExportMetricsServiceResponse.newBuilder();
        if (!rejected.message().isEmpty()) {
            json.put(
                    "partialSuccess",
                    JsonObject.of(
                            "rejectedDataPoints",
                            Long.toString(rejected.dataPoints()),
                            "errorMessage",
                            rejected.message()));
            out.getPartialSuccessBuilder()
                    .setRejectedDataPoints(rejected.dataPoints())
                    .setErrorMessage(rejected.message());
        }
        return either(OK, json, out.build().toByteArray(), isJson);
    }

    /** The body is a {@code google.rpc.Status}. */
    private static ApiAnswer failure(int status, String message, boolean isJson) {
        ProtobufBuffer out = new ProtobufBuffer().field(Fields.tag(2, Fields.BYTES), message);
        return either(status, JsonObject.of("message", message), out.toBytes(), isJson);
    }

    private static ApiAnswer either(int status, JsonObject json, byte[] protobuf, boolean isJson) {
        return isJson
                ? new ApiAnswer(status, JSON, json.toBuffer())
                : new ApiAnswer(status, PROTOBUF, Buffer.buffer(protobuf));
    }
}
