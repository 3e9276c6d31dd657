package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.events.EventLookup;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.upkeep.Archivist;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Naming;
import io.windlass.kernel.table.PossiblyArchivedKey;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Answers questions from committed rows, reading the log or the archive if needed. */
final class Inquiries {
    /** A report pauses for each event that was committed during its last step, up to a limit. */
    private static final long PAUSE_NANOS_PER_EVENT = 3_000;

    private static final long PAUSE_EVENTS_MAX = 30_000;

    private final Loop loop;
    private final EventLookup lookup;
    private final Naming naming;
    private final Archivist archivist;
    private final int lookupsMax;
    private final Consumer<Throwable> onError;
    private final Callbacks callbacks;
    private int openLookups;
    private int openWaits;

    /**
     * @param loop the partition's loop
     * @param naming the keys declared on the committed rows
     * @param lookupsMax the maximum number of concurrent disk lookups
     * @param onError receives disk errors
     */
    Inquiries(
            Loop loop,
            EventLookup lookup,
            Naming naming,
            Archivist archivist,
            int lookupsMax,
            Consumer<Throwable> onError,
            Callbacks callbacks) {
        this.loop = loop;
        this.lookup = lookup;
        this.naming = naming;
        this.archivist = archivist;
        this.lookupsMax = lookupsMax;
        this.onError = onError;
        this.callbacks = callbacks;
    }

    /**
     * Answers a question, now or later.
     *
     * @param now supplies the position of the newest committed event
     */
    <S> void ask(Hosted<S> hosted, Question<S> question, Supplier<Moment> now, Consumer<Reply> onReply) {
        new Inquiry<>(hosted, question, now, callbacks.safe(onReply)).ask();
    }

    /** The answer for a position without an event, which a client may have supplied. */
    static Answer unknown(String feature, long sequence, Moment newest) {
        return new Malformed(
                Malformed.UNKNOWN_POSITION, "", "there is no event of " + feature + " at " + newest.position(sequence));
    }

    /** Runs a reader of a logged event, and repeats it until it lacks no archived row. */
    void withRows(Runnable reader, Consumer<Reply> onFailure) {
        new RowReader() {
            @Override
            void deliver(Reply failure) {
                onFailure.accept(failure);
            }

            @Override
            Reply afterBug() {
                return Replies.failed();
            }
        }.attempt(reader, Map.of());
    }

    /** A reader of committed rows, some of which may be in files. */
    private abstract class RowReader {
        /** Whether it waits for the disk or an external engine, and so counts as an open lookup. */
        private boolean isWaiting;

        /** The number of archive files when its last fetch began. */
        private int files;

        /** The missing rows that the question has declared ahead. */
        private List<PossiblyArchivedKey> declared = List.of();

        private boolean isAnswered;

        /** Called at most once. */
        abstract void deliver(Reply reply);

        abstract Reply afterBug();

        /** Ends the attempt if a declared row has to be fetched. */
        void requireDeclared() {
            declared = naming.doubts();
            if (!declared.isEmpty()) {
                throw new RowNotFetchedException();
            }
        }

        /** Repeats a step on the loop until it lacks no archived row. */
        void attempt(Runnable step, Map<PossiblyArchivedKey, Optional<long[]>> fetched) {
            try {
                declared = List.of();
                naming.clear();
                fetched.forEach(naming::answer);
                step.run();
            } catch (RowNotFetchedException missing) {
                List<PossiblyArchivedKey> doubts = declared.isEmpty() ? naming.doubts() : declared;
                if (doubts.isEmpty()) {
                    fail(missing);
                } else {
                    fetch(step, doubts, fetched);
                }
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }

        /** Asks again with further rows. A key that no file had may be in a newer one. */
        private void fetch(
                Runnable step, List<PossiblyArchivedKey> doubts, Map<PossiblyArchivedKey, Optional<long[]>> known) {
            int searched = files;
            files = archivist.files();
            Archivist.Receiver again = (rows, unreadable) -> {
                if (isAnswered) {
                    return;
                }
                goOn();
                Map<PossiblyArchivedKey, Optional<long[]>> all = new HashMap<>(known);
                if (archivist.files() != searched) {
                    all.values().removeIf(Optional::isEmpty);
                }
                all.putAll(rows);
                attempt(step, all);
            };
            if (mayWait()) {
                archivist.fetch(doubts, again, this::diskFailed);
            }
        }

        private void diskFailed(Throwable cause) {
            reply(cause instanceof RuntimeException ? afterBug() : Reply.of(Unavailable.unreadable(cause)));
            onError.accept(cause);
        }

        private void fail(Throwable cause) {
            callbacks.observer().requestFailed(cause);
            reply(afterBug());
        }

        void reply(Reply reply) {
            goOn();
            if (!isAnswered) {
                isAnswered = true;
                deliver(reply);
            }
        }

        /** Acquires a lookup slot, or refuses the question and returns false. */
        boolean mayWait() {
            if (openLookups >= lookupsMax) {
                reply(Replies.overloaded("too many reads of the log at a time: try again later"));
                return false;
            }
            openLookups++;
            isWaiting = true;
            return true;
        }

        void goOn() {
            if (isWaiting) {
                isWaiting = false;
                openLookups--;
            }
        }
    }

    /** One question in progress. */
    private final class Inquiry<S> extends RowReader {
        private final Hosted<S> hosted;
        private final Question<S> question;
        private final Supplier<Moment> now;
        private final Consumer<Reply> onReply;

        private Optional<Patience> patience = Optional.empty();

        /** The newest sequence when its last trace began; none before the first. */
        private long tracedAt = Long.MAX_VALUE;

        Inquiry(Hosted<S> hosted, Question<S> question, Supplier<Moment> now, Consumer<Reply> onReply) {
            this.hosted = hosted;
            this.question = question;
            this.now = now;
            this.onReply = onReply;
        }

        void ask() {
            attempt(this::begin, Map.of());
        }

        private void begin() {
            S state = hosted.committed();
            question.need(state);
            requireDeclared();
            Moment newest = now.get();
            take(hosted.feature().read(state, () -> question.ask(state, newest)), newest);
        }

        private void take(Finding<S> finding, Moment newest) {
            if (finding instanceof Finding.Found<S> found) {
                reply(Reply.at(found.answer(), newest));
            } else if (finding instanceof Finding.Logged<S> logged) {
                read(logged, newest);
            } else if (finding instanceof Finding.Awaited<S> awaited) {
                await(awaited, newest);
            } else if (finding instanceof Finding.Traced<S> traced) {
                long events =
                        traced.givesWay() ? Math.min(PAUSE_EVENTS_MAX, now.get().sequence() - tracedAt) : 0;
                if (events > 0) {
                    loop.schedule(() -> trace(traced, newest), events * PAUSE_NANOS_PER_EVENT);
                } else {
                    trace(traced, newest);
                }
            } else if (mayWait()) {
                ((Finding.Later<S>) finding)
                        .source()
                        .accept(answer -> loop.execute(() -> reply(Reply.at(answer, newest))));
            }
        }

        private void read(Finding.Logged<S> logged, Moment newest) {
            long sequence = logged.sequence();
            // Commits continue while a question reads events, so it may see newer sequences.
            if (sequence < 1 || sequence > now.get().sequence()) {
                reply(Reply.at(unknown(hosted.feature().name(), sequence, newest), newest));
            } else if (mayWait()) {
                lookup.read(
                        sequence,
                        (found, moment) -> {
                            goOn();
                            Optional<Event<S>> event = hosted.typed(found);
                            if (event.isEmpty()) {
                                reply(Reply.at(unknown(hosted.feature().name(), sequence, newest), newest));
                            } else {
                                S state = hosted.committed();
                                attempt(() -> take(logged.reader().read(state, event.get(), moment), newest), Map.of());
                            }
                        },
                        refused -> notRead(logged, refused, newest));
            }
        }

        private void notRead(Finding.Logged<S> logged, Optional<Answer> refused, Moment newest) {
            Optional<Answer> answer = refused.map(refusal -> refusal instanceof Unavailable
                    ? refusal
                    : logged.whenExpired().map(Supplier::get).orElse(refusal));
            reply(answer.map(told -> Reply.at(told, newest)).orElseGet(Replies::internalError));
        }

        /**
         * Repeats the question after the next change. The first wait starts the timeout for all.
         */
        private void await(Finding.Awaited<S> awaited, Moment newest) {
            if (patience.isEmpty()) {
                if (openWaits >= lookupsMax) {
                    reply(Replies.overloaded("too many long polls are waiting: try again later"));
                    return;
                }
                openWaits++;
                patience = Optional.of(new Patience(loop, awaited.waitNanos()));
            }
            patience.get().await(awaited.news(), this::ask, () -> reply(Reply.at(awaited.otherwise(), newest)));
        }

        private void trace(Finding.Traced<S> traced, Moment newest) {
            tracedAt = now.get().sequence();
            if (mayWait()) {
                lookup.trace(
                        hosted,
                        traced.trace(),
                        newest,
                        found -> {
                            goOn();
                            attempt(() -> take(found.apply(hosted.committed()), newest), Map.of());
                        },
                        refused -> reply(refused.map(Reply::of).orElseGet(Replies::internalError)));
            }
        }

        @Override
        void deliver(Reply reply) {
            patience.ifPresent(this::end);
            onReply.accept(reply);
        }

        @Override
        Reply afterBug() {
            return Replies.internalError();
        }

        private void end(Patience waited) {
            waited.end();
            openWaits--;
        }
    }
}
