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
    private static final int MILLIS = 1_000;

    /** More than the longest time and value with their brackets. */
    private static final int SAMPLE_CHARS = 64;

    /** The binary places of a fraction of which ten times fit a long. */
    private static final int PLACE_BITS = 59;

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
        char[] text = new char[SAMPLE_CHARS];
        switch (answer.type()) {
            case STRING -> {
                json.writeStartArray();
                json.writeRawValue(text, 0, seconds(timeMillis, text, 0));
                json.writeString(answer.text());
                json.writeEndArray();
            }
            case SCALAR -> sample(json, answer.series().get(0), 0, text);
            case VECTOR, MATRIX -> {
                json.writeStartArray();
                for (Series series : answer.series()) {
                    series(json, series, answer.type() == QueryResult.Type.MATRIX, text);
                }
                json.writeEndArray();
            }
        }
    }

    private static void series(JsonGenerator json, Series series, boolean isMatrix, char[] text) throws IOException {
        json.writeStartObject();
        json.writeFieldName("metric");
        labels(json, series.labels());
        if (isMatrix) {
            samples(json, "values", series, false, text);
            samples(json, "histograms", series, true, text);
        } else {
            json.writeFieldName(series.histogram(0).isPresent() ? "histogram" : "value");
            sample(json, series, 0, text);
        }
        json.writeEndObject();
    }

    /** Writes either the histogram samples or the float samples; omits an empty list. */
    private static void samples(JsonGenerator json, String name, Series series, boolean isHistogram, char[] text)
            throws IOException {
        boolean isOpen = false;
        for (int i = 0; i < series.size(); i++) {
            if (series.histogram(i).isPresent() == isHistogram) {
                if (!isOpen) {
                    json.writeArrayFieldStart(name);
                    isOpen = true;
                }
                sample(json, series, i, text);
            }
        }
        if (isOpen) {
            json.writeEndArray();
        }
    }

    /** Writes a sample. A float is built in {@code text}, and passes the generator as one raw value. */
    private static void sample(JsonGenerator json, Series series, int index, char[] text) throws IOException {
        text[0] = '[';
        int at = seconds(series.time(index), text, 1);
        Optional<Histogram> histogram = series.histogram(index);
        if (histogram.isPresent()) {
            json.writeStartArray();
            json.writeRawValue(text, 1, at - 1);
            HistogramJson.write(json, histogram.get());
            json.writeEndArray();
            return;
        }
        text[at++] = ',';
        text[at++] = '"';
        at = number(series.value(index), text, at);
        text[at++] = '"';
        text[at++] = ']';
        json.writeRawValue(text, 0, at);
    }

    /** Writes a value as {@link Numbers#text} does, and returns its end. */
    private static int number(double value, char[] text, int from) {
        double size = Math.abs(value);
        if (size >= 0x1p-6 && size < 0x1p53) {
            text[from] = '-';
            return fraction(size, text, NumberOutput.outputLong((long) size, text, value < 0 ? from + 1 : from));
        }
        String word = size >= 1e-3 && size < 1 ? NumberOutput.toString(value, true) : Numbers.text(value);
        word.getChars(0, word.length(), text, from);
        return from + word.length();
    }

    /** Writes the fewest places that read back as {@code size}, by the method of Steele and White in fixed point. */
    private static int fraction(double size, char[] text, int from) {
        long one = 1L << PLACE_BITS;
        long rest = (long) ((size - Math.floor(size)) * one);
        long margin = (long) (Math.ulp(size) / 2 * one);
        int at = from;
        text[at] = '.';
        while (rest >= margin && one - rest >= margin) {
            rest *= 10;
            margin *= 10;
            text[++at] = (char) ('0' + (rest >>> PLACE_BITS));
            rest &= one - 1;
        }
        if (2 * rest + text[at] % 2 > one) {
            text[at]++;
        }
        return at == from ? from : at + 1;
    }

    /** Writes seconds with three places, or with none if the milliseconds are 0. Returns their end. */
    private static int seconds(long millis, char[] text, int from) {
        text[from] = '-';
        int point = NumberOutput.outputLong(Math.abs(millis / MILLIS), text, millis < 0 ? from + 1 : from);
        int end =
                millis % MILLIS == 0 ? point : NumberOutput.outputLong(MILLIS + Math.abs(millis % MILLIS), text, point);
        text[point] = '.';
        return end;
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
