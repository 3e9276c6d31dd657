package io.windlass.edge.http.handler;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.windlass.base.wire.Hashes;
import io.windlass.edge.access.Caller;
import io.windlass.edge.access.Credentials;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.request.BatchContext;
import io.windlass.edge.request.Gate;
import io.windlass.edge.request.KeyUse;
import io.windlass.edge.request.KeyUse.KeyVerdict;
import io.windlass.edge.request.Problem;
import io.windlass.edge.request.ProblemKind;
import io.windlass.edge.request.RequestReader;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.feature.RetriedFeature;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.field.Result;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.idempotency.IdempotencyFeature;
import io.windlass.kernel.idempotency.KeyNote;
import io.windlass.kernel.idempotency.KeyNote.KeyState;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.table.Rows;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A write with an {@code Idempotency-Key}. Its handler admits the caller and collects the body as usual.
 *
 * <pre>
 *   body --> a command with an id carries the claim --the key is new--> answer
 *     '----> claim the key --logged--> the handler --> note the outcome --> answer
 *                  '--it has a note--> {@link KeyUse#judge}
 * </pre>
 *
 * <p>Used on the connection's event loop.
 */
public final class KeyedRequest extends HttpServerRequestWrapper {
    private static final CharSequence HEADER = HttpHeaders.createOptimized(KeyUse.HEADER);

    /** The header of an answer to which the key has not applied. */
    static final String IGNORED = "Idempotency-Ignored";

    private static final int CHUNKED_BYTES_MAX = 16 << 20;
    private static final int ANNOUNCED_BYTES_MAX = 1 << 29;
    private static final int NOTE_RETRIES = 10;
    private static final int NOTE_PAUSE_MILLIS = 1_000;
    private static final Problem RUNNING = new Problem(
            ProblemKind.of(Unavailable.Reason.OUTCOME_UNKNOWN),
            "the first request with this Idempotency-Key has not ended: send the same request again later",
            out -> {},
            1);
    private static final Problem INTERRUPTED = Problem.of(
            ProblemKind.ANSWER_LOST, "the first request was interrupted: check its effect before you use a new key");
    private static final Problem EXPIRED = Problem.of(
            ProblemKind.ANSWER_LOST, "retention has deleted the first request with this key: check its effect");
    private static final Problem NOT_KEPT = Problem.of(
            ProblemKind.ANSWER_LOST, "the request was executed, but its answer is not kept for these credentials");
    private static final Problem NO_ROOM = Problem.of(new Unavailable(
            Unavailable.Reason.STORAGE_FULL,
            "there is no room for a new key: free disk space or memory, or send a deletion without Idempotency-Key"));

    private final KeyUse use;
    private final IdempotencyFeature notes;
    private final Optional<RetriedFeature<?>> owner;
    private final Optional<Predicate<Buffer>> answerCheck;
    private final String key;
    private final Service service;
    private final HeavyWork heavy;
    private final HttpServerResponse held;
    private final Promise<Buffer> collected = Promise.promise();
    private Function<Buffer, Future<?>> beforeEnd = body -> Future.succeededFuture();

    private KeyedRequest(
            HttpServerRequest request, KeyUse use, HttpHandler handler, String key, Service service, HeavyWork heavy) {
        super((HttpServerRequestInternal) request);
        this.use = use;
        this.notes = handler.keyNotes();
        this.owner = handler.owner()
                .flatMap(feature -> feature instanceof RetriedFeature<?> own ? Optional.of(own) : Optional.empty());
        this.answerCheck = handler.answerCheck();
        this.key = key;
        this.service = service;
        this.heavy = heavy;
        this.held = HeldResponse.of(request.response(), body -> beforeEnd.apply(body));
    }

    /** Returns {@code request} itself unless it is a write with a key. */
    static HttpServerRequest of(HttpServerRequest request, HttpHandler handler, Service service, HeavyWork heavy) {
        String header = request.headers().get(HEADER);
        if (header == null || ForeignPages.READING.contains(request.method())) {
            return request;
        }
        String key = RequestReader.unquoted(header);
        Optional<KeyUse> use = handler.keyUse(request.method());
        if (key.isEmpty() || use.isEmpty()) {
            request.response().putHeader(IGNORED, "true");
            return request;
        }
        return new KeyedRequest(request, use.get(), handler, key, service, heavy);
    }

    @Override
    public HttpServerResponse response() {
        return held;
    }

    /** The response for an answer that needs no note. */
    public HttpServerResponse unheld() {
        return delegate.response();
    }

    /** The body that {@link #collect} has passed on. */
    @Override
    public Future<Buffer> body() {
        return collected.future();
    }

    /** Collects a body that would be streamed without a key, since no part may take effect before all are compared. */
    public void collect(MemoryPool room, Consumer<Buffer> onBody, Consumer<Problem> onRefused) {
        long announced = Math.min(BodyCollector.announcedBytes(this), ANNOUNCED_BYTES_MAX);
        long bytesMax = Math.max(announced, Math.min(CHUNKED_BYTES_MAX, room.limit() / 2));
        BodyCollector.Receiver receiver = new BodyCollector.Receiver() {
            @Override
            public void body(byte[] bytes) {
                Buffer whole = Buffer.buffer(bytes);
                collected.complete(whole);
                onBody.accept(whole);
            }

            @Override
            public void refused(Problem why) {
                onRefused.accept(why);
            }
        };
        new BodyCollector(this, new BodyLimit((int) bytesMax, room), receiver).begin(Optional.empty());
    }

    /** Passes the body on if the request is to be executed. */
    void guard(byte[] body, BodyCollector.Receiver receiver) {
        Caller caller = HttpGate.callerOf(connection()).orElseThrow();
        String head = sortedQuery() + " " + EntityTags.condition(this).orElse("");

        boolean isLines = MediaTypes.isLines(this);
        Future<RequestPrint> printed = heavy.admit(
                delegate,
                body.length,
                () -> new RequestPrint(use, key, head, body, isLines, isOrder()),
                () -> receiver.refused(Problem.OVERLOADED));
        then(printed, print -> new KeyedAttempt(caller, print, body, receiver).begin());
    }

    private String sortedQuery() {
        return query() == null
                ? ""
                : Stream.of(query().split("&", -1))
                        .filter(parameter -> !parameter.startsWith(Credentials.TOKEN + "="))
                        .sorted()
                        .collect(Collectors.joining("&"));
    }

    /** Whether the request is a single one in money, whose id compares its values once more. */
    private boolean isOrder() {
        return notes.equals(IdempotencyFeature.MONEY) && use.id().isPresent() && !use.isBatch();
    }

    private String keyedPath() {
        return owner.isEmpty() ? path() : owner.get().keyedPath(path());
    }

    private <T> void then(Future<T> step, Consumer<T> next) {
        step.onSuccess(result -> Responder.attempt(held, () -> next.accept(result)))
                .onFailure(bug -> Responder.fail(held, bug));
    }

    /** The steps of a request whose body has arrived. */
    private final class KeyedAttempt {
        private final Caller caller;
        private final RequestPrint print;
        private final byte[] body;
        private final BodyCollector.Receiver receiver;

        KeyedAttempt(Caller caller, RequestPrint print, byte[] body, BodyCollector.Receiver receiver) {
            this.caller = caller;
            this.print = print;
            this.body = body;
            this.receiver = receiver;
        }

        /** An answer opens only with the same rights. An API key, which no node stores, hides it in backups. */
        private String secret() {
            Principal sender = caller.principal();
            String apiKey = sender.kind() == Principal.Kind.KEY ? getHeader(HttpHeaders.AUTHORIZATION) : "";
            return String.join("\n", key, apiKey, KeyScope.text(sender.grants(), /* onlyPrefixed= */ false));
        }

        private RetryChecks checks() {
            return new RetryChecks(service, heavy, owner, caller, KeyScope.decoded(keyedPath()));
        }

        void begin() {
            // A sender with prefixes has keys of its own, so that it cannot probe requests about other names.
            Principal sender = caller.principal();
            String prefixes = KeyScope.text(sender.grants(), /* onlyPrefixed= */ true);
            String name = String.join(
                    "\n", sender.user().orElse(""), prefixes, method().name(), KeyScope.segments(keyedPath()), key);
            var attempt = new KeyNote.KeyAttempt(
                    ThreadLocalRandom.current().nextLong(),
                    TimeUnit.NANOSECONDS.toMillis(service.timeNanos()),
                    print.hashes());
            KeyNote claim =
                    new KeyNote(Hashes.ofTenantText(caller.tenant(), name), 0, KeyState.BEGUN, attempt, List.of());
            if (use.id().isPresent()) {
                receiver.bodyWith(claim, body, () -> Responder.attempt(held, () -> claim(claim, true)));
            } else {
                claim(claim, true);
            }
        }

        private void claim(KeyNote claim, boolean isFirst) {
            Runnable releaseBody = BodyReservation.retain(KeyedRequest.this);
            then(submit(claim).andThen(any -> context().runOnContext(later -> releaseBody.run())), answer -> {
                if (answer instanceof Answer.Accepted accepted) {
                    String last =
                            JsonWriter.write(accepted.document()).toJsonObject().getString(KeyNote.MEMBER);
                    follow(claim, KeyNote.parse(last), isFirst);
                } else if (answer.equals(FormatFeature.TOO_NEW) || answerCheck.isPresent()) {
                    pass();
                } else if (answer instanceof Malformed why && why.code().equals(Malformed.POSITION_EXPIRED)) {
                    passIf(use.id().isPresent(), EXPIRED);
                } else if (Problem.statusOf(answer) == Unavailable.Reason.STORAGE_FULL.status()
                        && claim.number() != KeyNote.PEEK) {
                    // A full node obeys the keys that it has, and must not refuse the requests that free it.
                    claim(claim.at(KeyNote.PEEK), isFirst);
                } else {
                    receiver.refused(Problem.of(answer));
                }
            });
        }

        private void follow(KeyNote claim, KeyNote last, boolean isFirst) {
            boolean isOwn = last.equals(claim);
            KeyVerdict verdict = isOwn ? KeyVerdict.CLAIM : use.judge(last, claim.attempt());
            switch (verdict) {
                case CLAIM -> {
                    if (claim.number() == KeyNote.PEEK) {
                        passIf(use.id().isPresent() || use.isRepeatable(), NO_ROOM);
                    } else if (isOwn) {
                        // A signal desk answers outside of any context.
                        beforeEnd = sent -> Future.<Void>future(
                                        inContext -> context().runOnContext(inContext::complete))
                                .compose(any -> end(claim, KeptAnswer.of(held, sent), isFirst));
                        receiver.body(body);
                    } else {
                        claim(claim.at(last.number() + 1), last.state() == KeyState.FREE);
                    }
                }
                case PASS -> receiver.body(body);
                case REPLAY ->
                    then(heavy.run(last.bytes(), () -> KeptAnswer.decrypt(last, secret())), kept -> replay(last, kept));
                case MISMATCH ->
                    check(
                            isOrder() && print.hasHeadOf(last.attempt().request())
                                    ? checks().isIdUsed(key, body)
                                    : RetryChecks.NO,
                            isUsed -> passIf(isUsed, mismatch(last)));
                case WAIT -> passIf(answerCheck.isPresent(), RUNNING);
                case LOST -> receiver.refused(INTERRUPTED);
            }
        }

        private Problem mismatch(KeyNote first) {
            return new Problem(
                    ProblemKind.IDEMPOTENCY_MISMATCH,
                    "another request with this Idempotency-Key may have been executed: a retry must equal it",
                    out -> out.texts(
                            "differs", print.differences(first.attempt().request())),
                    0);
        }

        /** Executes the request without a note. The key then counts only if it supplies an id. */
        private void pass() {
            if (use.id().isEmpty()) {
                held.putHeader(IGNORED, "true");
            }
            receiver.body(body);
        }

        private void passIf(boolean isSafe, Problem otherwise) {
            if (isSafe) {
                pass();
            } else {
                receiver.refused(otherwise);
            }
        }

        private void check(Future<Boolean> question, Consumer<Boolean> next) {
            question.onSuccess(result -> Responder.attempt(held, () -> next.accept(result)))
                    .onFailure(why -> receiver.refused(
                            Problem.of(new Unavailable(Unavailable.Reason.NO_LEADER, why.getMessage()))));
        }

        private void replay(KeyNote last, Optional<KeptAnswer> kept) {
            // The answer to a deletion has no data, and must outlast that deletion.
            Future<Boolean> erased = kept.filter(any -> !method().equals(HttpMethod.DELETE))
                    .map(answer -> checks().isErased(notes, last.attempt().timeMillis(), answer.body()))
                    .orElse(RetryChecks.NO);
            check(erased, isErased -> {
                if (!caller.isValid()) {
                    receiver.refused(Gate.ENDED);
                } else if (isErased || kept.filter(this::isOfUse).isEmpty()) {
                    passIf(answerCheck.isPresent(), NOT_KEPT);
                } else {
                    kept.get().replay(held);
                }
            });
        }

        private boolean isOfUse(KeptAnswer answer) {
            return answerCheck.stream().allMatch(check -> check.test(answer.body()));
        }

        private Future<?> end(KeyNote claim, KeptAnswer answer, boolean isFirst) {
            KeyState state = use.after(answer.status(), answer.body().toString(ISO_8859_1), isFirst);
            return switch (state) {
                case BEGUN -> Future.succeededFuture();
                case FREE, UNDECIDED -> note(claim.ended(state, List.of()), NOTE_RETRIES);
                case ANSWERED ->
                    heavy.run(answer.body().length(), () -> answer.encrypt(claim, secret()))
                            .compose(lines -> note(claim.ended(state, lines), NOTE_RETRIES))
                            .onFailure(InternalErrors.HTTP::add);
            };
        }

        /** The client waits for the first try only. */
        private Future<Answer> note(KeyNote end, int retries) {
            return submit(end).compose(answer -> {
                if (answer instanceof Malformed && !end.answer().isEmpty()) {
                    // Small log segments take less than the usual maximum.
                    return note(new KeyNote(end.key(), end.number(), end.state(), end.attempt(), List.of()), retries);
                }
                if (answer instanceof Unavailable && retries > 0) {
                    context().owner().setTimer(NOTE_PAUSE_MILLIS, timer -> note(end, retries - 1));
                }
                return Future.succeededFuture(answer);
            });
        }

        private Future<Answer> submit(KeyNote note) {
            var verb =
                    new Verb.Submit<Rows<long[]>>(Result.of(), any -> Read.good(new Verb.Intent<>(note.route(), note)));
            Request empty = new BatchContext(caller, List.of(), Optional.empty(), Optional.empty()).request(service);
            return Future.future(done -> service.call(notes, verb, empty, reply -> done.complete(reply.answer())));
        }
    }
}
