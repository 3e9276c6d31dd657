package io.windlass.edge.http.handler;

import io.netty.buffer.ByteBuf;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.buffer.BufferInternal;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.packed.KeyClaim;
import java.util.Arrays;
import java.util.Optional;

/**
 * Collects the body of a request, or refuses it without reading it.
 *
 * <pre>
 *   reading --end of body--> Receiver.body
 *      |--refused from outside--> Receiver.refused, draining --the end--> served
 *      \--too large--> Receiver.refused, draining --the end--> closed
 *                                          \--much more--> closed
 * </pre>
 *
 * <p>Used on the connection's event loop.
 */
public final class BodyCollector implements Handler<Buffer> {
    private static final String CONTINUE = "100-continue";
    private static final byte[] NOTHING = new byte[0];

    /**
     * Closing a socket with unread input can lose the response, so input is drained up to this
     * limit. For a body that is too large, it counts from the largest size.
     */
    private static final int DRAIN_BYTES_MAX = 1024 * 1024;

    private static final int BRAKE_MILLIS = 1_000;

    private final HttpServerRequest request;
    private final BodyLimit limit;
    private final Receiver receiver;
    private byte[] body = NOTHING;
    private int length;
    private Optional<Runnable> reservation = Optional.empty();
    private boolean isComplete;
    private boolean isDraining;
    private boolean closesAtEnd;
    private long drainBytesLeft = DRAIN_BYTES_MAX;

    /** Receives either the body or a problem, once; neither if a retry gets its first answer. */
    public interface Receiver {
        /** Receives the complete body. */
        void body(byte[] bytes);

        /** Called if the body is refused; the receiver must respond now. */
        void refused(Problem why);

        /**
         * Tries to execute a request whose command carries the claim of its key.
         *
         * @param alone claims the key alone and passes the body on; to be called unless the request is answered
         */
        default void bodyWith(KeyClaim claim, byte[] bytes, Runnable alone) {
            alone.run();
        }
    }

    /** Creates a collector; {@link #begin} starts it. */
    public BodyCollector(HttpServerRequest request, BodyLimit limit, Receiver receiver) {
        this.request = request;
        this.limit = limit;
        this.receiver = receiver;
    }

    /** Starts reading, unless {@code refusal} is present or the headers are unacceptable. */
    public void begin(Optional<Problem> refusal) {
        Optional<Problem> why = refusal.isPresent() ? refusal : unexpected(request);
        why.ifPresent(this::refuse);
        if (!isDraining && limit.isNone()) {
            deliver(NOTHING);
            return;
        }
        if (!isDraining && announcedBytes(request) > limit.bytesMax()) {
            refuseSize();
        }
        boolean expectsContinue = !limit.isNone() && request.headers().contains(HttpHeaders.EXPECT);
        if (isDraining && expectsContinue) {
            // The client may or may not send the body, so the connection cannot be reused.
            request.connection().close();
            return;
        }
        if (expectsContinue) {
            request.response().writeContinue();
        }
        request.handler(this);
        request.endHandler(end -> ended());
    }

    /** The problem with a request's {@code Expect} header, if there is one. */
    public static Optional<Problem> unexpected(HttpServerRequest request) {
        String expected = request.headers().get(HttpHeaders.EXPECT);
        return expected == null || CONTINUE.equalsIgnoreCase(expected)
                ? Optional.empty()
                : Optional.of(Problem.of(ProblemKind.EXPECTATION_FAILED, "remove the header Expect"));
    }

    @Override
    public void handle(Buffer chunk) {
        if (isDraining) {
            drainBytesLeft -= chunk.length();
            if (drainBytesLeft < 0) {
                request.connection().close();
            }
        } else if (length + chunk.length() > limit.bytesMax()) {
            refuseSize();
        } else if (length == 0 && isWholeArray(((BufferInternal) chunk).getByteBuf())) {
            // Nearly every body comes in one piece, which Vert.x has copied already.
            body = ((BufferInternal) chunk).getByteBuf().array();
            length = body.length;
        } else if (length == 0 || reservation.isPresent() || tryReserve()) {
            int end = length + chunk.length();
            if (end > body.length) {
                body = Arrays.copyOf(body, Math.max(end, Math.min(2 * length, limit.bytesMax())));
            }
            chunk.getBytes(body, length);
            length = end;
        }
    }

    private static boolean isWholeArray(ByteBuf piece) {
        return piece.hasArray() && piece.array().length == piece.readableBytes();
    }

    /**
     * Reserves memory for the whole body; refuses the request and returns false if there is none.
     */
    private boolean tryReserve() {
        long announced = announcedBytes(request);
        int bytes = announced > 0 ? (int) announced : limit.bytesMax();
        BodyReservation wanted = new BodyReservation(request, limit.room(), bytes);
        reservation = wanted.tryHold(request);
        if (reservation.isEmpty()) {
            Shed.BODIES.add();
            Problem problem = Problem.of(new Unavailable(
                    Unavailable.Reason.OVERLOADED,
                    "too many large requests: send the same one again; if it lasts, " + wanted.shortage()));
            if (wanted.isLimited()) {
                refuseLater(problem);
            } else {
                refuse(problem);
            }
            return false;
        }
        // Keep the reservation until the response: the parsed request is about as large.
        Handler<Void> onEnd = any -> {
            if (isComplete && reservation.isPresent() && request.response().closed()) {
                wanted.abandoned();
            }
            releaseReservation();
        };
        request.response().endHandler(onEnd).closeHandler(onEnd);
        request.exceptionHandler(gone -> releaseReservation());
        body = Arrays.copyOf(body, Math.max(length, (int) announced));
        return true;
    }

    private void releaseReservation() {
        reservation.ifPresent(Runnable::run);
    }

    /**
     * The {@code Content-Length}, or 0 if absent. Netty has already rejected non-numeric values.
     */
    public static long announcedBytes(HttpServerRequest request) {
        String length = request.headers().get(HttpHeaders.CONTENT_LENGTH);
        return length == null ? 0 : Long.parseLong(length);
    }

    private void ended() {
        isComplete = true;
        if (!isDraining) {
            Responder.attempt(
                    request.response(), () -> deliver(length == body.length ? body : Arrays.copyOf(body, length)));
        } else if (closesAtEnd) {
            request.connection().close();
        }
    }

    private void deliver(byte[] bytes) {
        if (request instanceof KeyedRequest keyed) {
            keyed.guard(bytes, receiver);
        } else {
            receiver.body(bytes);
        }
    }

    private void refuseSize() {
        closesAtEnd = true;
        drainBytesLeft += limit.bytesMax() - length;
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        refuse(Problem.ofLargeBody(limit.bytesMax()));
    }

    /** Discarding a large body costs half as much as serving it, so the connection's next one has to wait. */
    private void refuseLater(Problem problem) {
        isDraining = true;
        body = NOTHING;
        request.pause();
        Vertx.currentContext().owner().setTimer(BRAKE_MILLIS, timer -> {
            Responder.attempt(request.response(), () -> refuse(problem));
            if (!request.isEnded()) {
                request.resume();
            }
        });
    }

    /** Responds early and discards the rest of the body. */
    private void refuse(Problem problem) {
        isDraining = true;
        body = NOTHING;
        releaseReservation();
        receiver.refused(problem);
    }
}
