package io.windlass.edge.resp;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OneAnswer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.protocol.RespCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code WATCH}, and {@code EXEC} of a client that watches keys. Used on the connection's
 * event loop.
 */
final class Watching {
    private final RespDesk<?> desk;
    private final Transaction transaction;
    private final RespReplies replies;

    /** The continuation after a request has been served. */
    @FunctionalInterface
    interface Next {
        /**
         * Resumes the session.
         *
         * @param requests belong to the same reply and are to be served next
         * @param positions the newest events that the client has seen
         */
        void serve(List<RespRequest> requests, List<Position> positions);
    }

    /**
     * Creates the handler for one connection.
     *
     * @param desks the dispatchers by command name
     */
    Watching(Map<String, RespDesk<?>> desks, Transaction transaction, RespReplies replies) {
        this.desk = desks.get(RespCommand.WATCH);
        this.transaction = transaction;
        this.replies = replies;
    }

    /** Whether this class handles {@code request}, a valid transaction command. */
    boolean takes(RespRequest request) {
        return request.name().equals(RespCommand.WATCH)
                ? !transaction.isOpen()
                : request.name().equals("EXEC")
                        && transaction.isReady()
                        && transaction.watched().isPresent();
    }

    /** Serves a request of a tenant. */
    void serve(RespRequest request, int tenant, Next next) {
        if (request.name().equals("EXEC")) {
            execute(transaction.watched().orElseThrow(), next);
            return;
        }
        WatchedKeys<?> keys = transaction.watched().orElseGet(() -> new WatchedKeys<>(desk, tenant));
        keys.add(
                request.arguments(),
                new OneAnswer<>(InternalErrors.RESP, () -> Optional.of(Unavailable.FAILED), refusal -> {
                    if (refusal.isPresent()) {
                        replies.add(refusal.get());
                    } else {
                        transaction.watch(keys);
                        replies.add(Answer.done(out -> out.text(RespCommand.STATUS, "OK")));
                    }
                    next.serve(List.of(), List.of());
                }));
    }

    private void execute(WatchedKeys<?> keys, Next next) {
        List<RespRequest> requests = transaction.close();
        keys.start(
                requests,
                new OneAnswer<>(
                        InternalErrors.RESP,
                        () -> new WatchedKeys.Start(false, Optional.of(Reply.of(Unavailable.FAILED))),
                        start -> started(requests, start, next)));
    }

    private void started(List<RespRequest> requests, WatchedKeys.Start start, Next next) {
        Optional<Reply> reply = start.reply();
        List<Position> positions = reply.map(Reply::positions).orElse(List.of());
        if (start.isUnchanged()) {
            replies.beginArray(requests.size());
            reply.ifPresent(first -> replies.add(first.answer()));
            next.serve(requests.subList(reply.isPresent() ? 1 : 0, requests.size()), positions);
        } else {
            replies.add(reply.map(Reply::answer).orElse(Answer.done(out -> out.absent(RespCommand.PAIR))));
            next.serve(List.of(), positions);
        }
    }
}
