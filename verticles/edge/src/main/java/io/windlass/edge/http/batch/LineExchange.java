package io.windlass.edge.http.batch;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.windlass.edge.http.handler.BodyCollector;
import io.windlass.edge.http.handler.HttpMeters;
import io.windlass.edge.http.handler.KeyedRequest;
import io.windlass.edge.http.handler.MediaTypes;
import io.windlass.edge.http.handler.Responder;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.BatchContext;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.edge.request.QueryString;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.ports.MemoryPool;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * Handles one NDJSON batch, streaming results while lines are still arriving.
 *
 * <pre>
 *   chunk -> lines -> batches, submitted one after another so that none overtakes -> results
 *     ^ paused while too many lines wait, or the client does not read
 * </pre>
 *
 * <p>Memory is bounded by the lines in flight and the write queue, unless a key has it collected. Each
 * submitted line counts as one request against the caller's quota; any debt delays the caller's
 * next request, never this stream. Used on the connection's event loop.
 */
final class LineExchange implements LineSplitter.Receiver {
    private static final int LINES_PER_CALL = 4_096;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int USUAL_LINES = 64;
    private static final int WRITE_QUEUE_BYTES = 1 << 20;

    /**
     * Closing a socket with unread input can lose the response, so input is drained up to this
     * limit.
     */
    private static final int DRAIN_BYTES_MAX = 1 << 20;

    private final HttpBatchHandler<?> handler;
    private final BatchEndpoint<?> batch;
    private final HttpMeters.EndpointMeter meter;
    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final BatchContext context;
    private final long startNanos;
    private final LineSplitter lines;
    private final ArrayDeque<ReadBatch> unsent = new ArrayDeque<>();
    private final MemoryPool room;
    private Optional<Buffer> collected = Optional.empty();
    private boolean isCalling;
    private boolean hasCalled;
    private int paidLines = 1; // admission has charged for the first line
    private int lineCount;
    private int linesInFlight;
    private int drainedBytes;
    private boolean isPaused;
    private boolean isDraining;
    private boolean hasEnded;

    LineExchange(HttpBatchHandler<?> handler, HttpServerRequest request, BatchContext context, long startNanos) {
        this.handler = handler;
        this.batch = handler.batch();
        this.meter = handler.meter();
        this.room = handler.body().room();
        this.request = request;
        this.response = request.response();
        this.context = context;
        this.startNanos = startNanos;
        this.lines = new LineSplitter(batch.reader().limits().lineBytesMax(), this);
    }

    /** Checks the query and headers; returns a problem if the stream must be refused. */
    static Optional<Problem> refusal(HttpServerRequest request, BatchLimits limits) {
        Optional<Malformed> parameter = QueryString.unknown(request.query());
        if (parameter.isPresent()) {
            return parameter.map(Problem::of);
        }
        long bytesMax = (long) limits.linesMax() * (limits.lineBytesMax() + 2);
        return BodyCollector.announcedBytes(request) > bytesMax
                ? Optional.of(Problem.of(ProblemKind.BODY_TOO_LARGE, "a stream has fewer and shorter lines"))
                : BodyCollector.unexpected(request);
    }

    void begin() {
        if (request instanceof KeyedRequest keyed) {
            keyed.collect(room, this::beginWith, why -> meter.answered(Responder.send(response, why), startNanos));
            return;
        }
        if (request.headers().contains(HttpHeaders.EXPECT)) {
            response.writeContinue();
        }
        beginResponse();
        request.exceptionHandler(gone -> {});
        request.handler(this::chunk).endHandler(end -> ended());
    }

    private void beginWith(Buffer body) {
        beginResponse();
        collected = Optional.of(body);
        feedCollected();
    }

    /** Passes on the next chunk of a collected body, and goes on in the next turn unless the stream is paused. */
    private void feedCollected() {
        Buffer rest = collected.orElseThrow();
        if (isPaused || hasEnded) {
            return;
        }
        if (rest.length() == 0) {
            ended();
            return;
        }
        int length = Math.min(CHUNK_BYTES, rest.length());
        collected = Optional.of(rest.slice(length, rest.length()));
        chunk(rest.slice(0, length));
        Vertx.currentContext().runOnContext(turn -> feedCollected());
    }

    private void beginResponse() {
        response.setChunked(true).putHeader(HttpHeaders.CONTENT_TYPE, MediaTypes.LINES);
        response.setWriteQueueMaxSize(WRITE_QUEUE_BYTES).drainHandler(drained -> applyBackPressure());
        // If the client disconnects, its lines still execute and only a key keeps the results.
        response.exceptionHandler(gone -> collected.ifPresent(rest -> applyBackPressure()));
    }

    @Override
    public void line(byte[] bytes) {
        if (admitLine()) {
            ReadBatch next = forNextLine();
            if (!next.scanLine(bytes)) {
                next.add(batch.reader().line(context, bytes));
            }
        }
    }

    @Override
    public void longLine() {
        if (admitLine()) {
            forNextLine().add(batch.reader().longLine());
        }
    }

    private void chunk(Buffer bytes) {
        try {
            if (isDraining) {
                drain(bytes.length());
            } else if (!context.caller().isValid()) {
                request.connection().close();
            } else {
                lines.feed(bytes);
                advance();
            }
        } catch (RuntimeException | Error bug) {
            fail(bug);
        }
    }

    private void ended() {
        hasEnded = true;
        try {
            if (!isDraining) {
                lines.end();
            }
            advance();
        } catch (RuntimeException | Error bug) {
            fail(bug);
        }
    }

    /**
     * Counts a line; false past the limit, where only the first excess line gets an error result.
     */
    private boolean admitLine() {
        if (isDraining) {
            return false;
        }
        lineCount++;
        if (lineCount > batch.reader().limits().linesMax()) {
            isDraining = true;
            forNextLine().add(batch.reader().lineTooMany());
            return false;
        }
        return true;
    }

    /** Counts a line as in flight, and returns the batch that takes it. */
    private ReadBatch forNextLine() {
        if (unsent.isEmpty() || unsent.getLast().count() == LINES_PER_CALL) {
            unsent.add(batch.open(context, USUAL_LINES));
        }
        linesInFlight++;
        return unsent.getLast();
    }

    /** Submits the next batch, or ends the response after the last one. */
    private void advance() {
        if (!isCalling && !unsent.isEmpty()) {
            ReadBatch next = unsent.remove();
            context.caller().quota().owe(next.count() - paidLines);
            paidLines = 0;
            isCalling = true;
            boolean isFirst = !hasCalled;
            hasCalled = true;
            next.call(isFirst ? () -> handler.audit(context, () -> write(next)) : () -> write(next));
        }
        if (linesInFlight == 0 && (hasEnded || isDraining)) {
            end();
        } else {
            applyBackPressure();
        }
    }

    private void write(ReadBatch done) {
        try {
            isCalling = false;
            linesInFlight -= done.count();
            if (isHeard()) {
                response.write(done.lines());
            }
            advance();
        } catch (RuntimeException | Error bug) {
            fail(bug);
        }
    }

    private boolean isHeard() {
        return collected.isPresent() || !response.closed();
    }

    private void end() {
        if (!response.ended() && isHeard()) {
            response.end();
            meter.answered(response.getStatusCode(), startNanos);
        }
        if (isDraining && hasEnded) {
            request.connection().close();
        }
    }

    /** Applies back-pressure by pausing or resuming the request. */
    private void applyBackPressure() {
        boolean isOver = isDraining || response.ended();
        boolean isBlocked = !isOver && !response.closed() && response.writeQueueFull();
        int max = batch.reader().limits().linesInFlight();
        if (!isPaused && !isOver && (isBlocked || linesInFlight >= max)) {
            isPaused = true;
            if (collected.isEmpty()) {
                request.pause();
            }
        } else if (isPaused && (isOver || (!isBlocked && linesInFlight <= max / 2))) {
            isPaused = false;
            collected.ifPresentOrElse(rest -> feedCollected(), request::resume);
        }
    }

    private void drain(int bytes) {
        drainedBytes += bytes;
        if (drainedBytes > DRAIN_BYTES_MAX) {
            request.connection().close();
        }
    }

    /** Sends an error response, or closes the connection if the headers have already been sent. */
    private void fail(Throwable bug) {
        if (response.headWritten()) {
            InternalErrors.HTTP.add(bug);
            request.connection().close();
        } else {
            response.setChunked(false);
            meter.answered(Responder.fail(response, bug), startNanos);
        }
    }
}
