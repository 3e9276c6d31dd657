package io.windlass.metrics.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.json.JsonWriter;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Writes the JSON of Prometheus: {@code {"status":"success","data":...}}. */
final class ApiEnvelope {

    private static final ObjectMapper JSON = new ObjectMapper().disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);
    private static final int OK = 200;
    private static final int UNPROCESSABLE = 422;
    private static final int UNAVAILABLE = 503;
    private static final int FAILED = 500;
    private static final long MILLIS = 1_000;

    private ApiEnvelope() {}

    /** Writes a value or members. */
    interface Part {
        void write(JsonGenerator json) throws IOException;
    }

    /** An answer with records, maps, lists and texts as its data. */
    static ApiAnswer success(Object data) throws IOException {
        return success(data, new SampleBudget(Long.MAX_VALUE));
    }

    static ApiAnswer success(Object data, SampleBudget budget) throws IOException {
        return success(json -> JSON.writeValue(json, data), List.of(), List.of(), budget);
    }

    /** An answer whose bytes count in {@code budget}. */
    static ApiAnswer success(Part data, List<String> warnings, List<String> infos, SampleBudget budget)
            throws IOException {
        return answer(OK, budget, json -> {
            json.writeStringField("status", "success");
            json.writeFieldName("data");
            data.write(json);
            remarks(json, "warnings", warnings);
            remarks(json, "infos", infos);
        });
    }

    static ApiAnswer refused(QueryException why) throws IOException {
        int status = switch (why.kind()) {
            case BAD_DATA -> ApiAnswer.BAD_REQUEST;
            case EXECUTION -> UNPROCESSABLE;
            case TIMEOUT, UNAVAILABLE -> UNAVAILABLE;
        };
        return error(status, why.kind().word(), why.getMessage());
    }

    /** The answer to a request that met trouble of the store. */
    static ApiAnswer failed(String message) throws IOException {
        return String.valueOf(message).contains("No space left on device")
                ? error(WriteApi.INSUFFICIENT_STORAGE, "unavailable", "the disk is full: free disk space")
                : error(FAILED, "internal", message);
    }

    static ApiAnswer busy() throws IOException {
        return error(UNAVAILABLE, "unavailable", "too many requests are queued: retry later");
    }

    private static ApiAnswer error(int status, String type, String message) throws IOException {
        return answer(status, new SampleBudget(Long.MAX_VALUE), json -> {
            json.writeStringField("status", "error");
            json.writeStringField("errorType", type);
            json.writeStringField("error", message);
        });
    }

    private static ApiAnswer answer(int status, SampleBudget budget, Part members) throws IOException {
        AnswerStream body = new AnswerStream(budget);
        // Not closed after a refusal: closing would write again, and refuse again.
        JsonGenerator json = JsonWriter.generator(body);
        json.writeStartObject();
        members.write(json);
        json.writeEndObject();
        json.close();
        return new ApiAnswer(status, MediaTypes.JSON, body.pieces(), () -> {});
    }

    /** The result of a query; {@code timeMillis} stamps a string result. */
    static ApiAnswer result(QueryResult answer, long timeMillis, SampleBudget budget) throws IOException {
        return success(
                json -> {
                    json.writeStartObject();
                    json.writeStringField("resultType", answer.type().word());
                    json.writeFieldName("result");
                    result(json, answer, timeMillis);
                    json.writeEndObject();
                },
                answer.warnings(),
                answer.infos(),
                budget);
    }

    private static void result(JsonGenerator json, QueryResult answer, long timeMillis) throws IOException {
        switch (answer.type()) {
            case STRING -> {
                json.writeStartArray();
                json.writeNumber(seconds(timeMillis));
                json.writeString(answer.text());
                json.writeEndArray();
            }
            case SCALAR -> sample(json, answer.series().get(0), 0);
            case VECTOR, MATRIX -> {
                json.writeStartArray();
                for (Series series : answer.series()) {
                    series(json, series, answer.type() == QueryResult.Type.MATRIX);
                }
                json.writeEndArray();
            }
        }
    }

    private static void series(JsonGenerator json, Series series, boolean isMatrix) throws IOException {
        json.writeStartObject();
        json.writeFieldName("metric");
        labels(json, series.labels());
        if (isMatrix) {
            samples(json, "values", series, false);
            samples(json, "histograms", series, true);
        } else {
            json.writeFieldName(series.histogram(0).isPresent() ? "histogram" : "value");
            sample(json, series, 0);
        }
        json.writeEndObject();
    }

    /** Writes either the histogram samples or the float samples; omits an empty list. */
    private static void samples(JsonGenerator json, String name, Series series, boolean isHistogram)
            throws IOException {
        boolean isOpen = false;
        for (int i = 0; i < series.size(); i++) {
            if (series.histogram(i).isPresent() == isHistogram) {
                if (!isOpen) {
                    json.writeArrayFieldStart(name);
                    isOpen = true;
                }
                sample(json, series, i);
            }
        }
        if (isOpen) {
            json.writeEndArray();
        }
    }

    private static void sample(JsonGenerator json, Series series, int index) throws IOException {
        json.writeStartArray();
        json.writeNumber(seconds(series.time(index)));
        Optional<Histogram> histogram = series.histogram(index);
        if (histogram.isPresent()) {
            HistogramJson.write(json, histogram.get());
        } else {
            json.writeString(number(series.value(index)));
        }
        json.writeEndArray();
    }

    /** Formats a value, with a fast path for common ones. */
    private static String number(double value) {
        long whole = (long) value;
        if (whole == value && whole != 0 && Math.abs(whole) < 1L << 53) {
            return Long.toString(whole);
        }
        String shortest = NumberOutput.toString(value, true);
        boolean isPlain = value != 0 && Double.isFinite(value) && shortest.indexOf('E') < 0;
        return isPlain ? shortest : Numbers.text(value);
    }

    /** Seconds with three places, or with none if the milliseconds are 0. */
    private static String seconds(long millis) {
        long rest = Math.abs(millis % MILLIS);
        String sign = millis < 0 ? "-" : "";
        String whole = sign + Math.abs(millis / MILLIS);
        return rest == 0 ? whole : whole + "." + Long.toString(MILLIS + rest).substring(1);
    }

    static void labels(JsonGenerator json, Labels labels) throws IOException {
        json.writeStartObject();
        for (int i = 0; i < labels.size(); i++) {
            json.writeStringField(labels.name(i), labels.value(i));
        }
        json.writeEndObject();
    }

    private static void remarks(JsonGenerator json, String name, List<String> all) throws IOException {
        if (!all.isEmpty()) {
            json.writeFieldName(name);
            JSON.writeValue(json, all);
        }
    }
}
