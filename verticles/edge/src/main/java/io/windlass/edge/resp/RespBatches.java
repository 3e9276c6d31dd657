package io.windlass.edge.resp;

import io.vertx.core.Future;
import io.windlass.edge.access.Caller;
import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.listener.OneAnswer;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Grant;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.Position;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.protocol.RespCommand;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Serves {@code WATCH}, {@code EXEC}, and the requests that take more than one plain command. Used on the connection's
 * event loop.
 *
 * @param resume continues the session after the replies, with the positions that the client has seen
 */
record RespBatches<S>(RespDesk<S> desk, Caller caller, RespReplies replies, Consumer<List<Position>> resume) {
    private static final Answer OK = Answer.done(out -> out.text(RespCommand.STATUS, "OK"));
    private static final int AUDITED_CHARS_MAX = 300;

    void watch(RespRequest request, Transaction transaction) {
        List<String> keys = desk.commands().get(RespCommand.WATCH).keys(request.arguments());
        run(planner().watch(desk.service(), caller.tenant(), keys, transaction::watch), reply -> {
            replies.add(reply.isAccepted() ? OK : reply.answer());
            resume.accept(reply.positions());
        });
    }

    /** Serves a transaction, or else consecutive requests of a pipeline. */
    void serve(List<RespRequest> requests, List<RespBatch.WatchedKey> watches, boolean isTransaction) {
        List<RespBatch.Line> lines = requests.stream()
                .filter(one -> desk.commands().containsKey(one.name()))
                .map(one -> new RespBatch.Line(one.name(), one.arguments()))
                .toList();
        List<String> operated = caller.principal().grants().stream()
                .filter(grant -> grant.allows(desk.system(), Scope.OPERATE))
                .map(Grant::prefix)
                .toList();
        RespBatch batch = new RespBatch(caller.tenant(), operated, watches, lines);
        Map<Integer, RespBatch.Served> served = new TreeMap<>();
        run(
                planner().serve(desk.service(), batch, isTransaction, served),
                reply -> audit(lines, served, () -> {
                    if (isTransaction && !reply.isAccepted() && served.isEmpty()) {
                        replies.add(
                                reply.answer().isStale()
                                        ? Answer.done(out -> out.absent(RespCommand.PAIR))
                                        : reply.answer());
                    } else {
                        if (isTransaction) {
                            replies.beginArray(requests.size());
                        }
                        reply(requests, served, new RespBatch.Served(reply.answer(), false));
                    }
                    resume.accept(reply.positions());
                }));
    }

    private void reply(List<RespRequest> requests, Map<Integer, RespBatch.Served> served, RespBatch.Served otherwise) {
        int line = 0;
        for (RespRequest request : requests) {
            if (desk.commands().containsKey(request.name())) {
                replies.add(served.getOrDefault(line++, otherwise).answer());
            } else if (request.name().equals("UNWATCH")) {
                replies.add(OK);
            } else {
                replies.addOwn(request.name(), request.words());
            }
        }
    }

    private void audit(List<RespBatch.Line> lines, Map<Integer, RespBatch.Served> served, Runnable then) {
        List<Future<Void>> records = served.entrySet().stream()
                .filter(one -> one.getValue().isAudited())
                .map(one -> action(lines.get(one.getKey())))
                .distinct()
                .map(action -> Future.<Void>future(
                        done -> caller.record(action, Answer.Success.DONE.status(), done::complete)))
                .toList();
        Future.all(records).onComplete(all -> then.run());
    }

    private static String action(RespBatch.Line line) {
        byte[] text = ("redis " + line.name() + " " + String.join(" ", line.arguments()))
                .getBytes(StandardCharsets.ISO_8859_1);
        return new String(text, 0, Math.min(text.length, AUDITED_CHARS_MAX), StandardCharsets.UTF_8);
    }

    private RespBatch.Planner<S> planner() {
        return desk.feature().respPlanner().orElseThrow();
    }

    private void run(Plan<S> plan, Consumer<Reply> onReply) {
        OneAnswer<Reply> answer = new OneAnswer<>(InternalErrors.RESP, () -> Reply.of(Unavailable.FAILED), onReply);
        answer.attempt(() -> desk.service().run(desk.feature(), plan, answer));
    }
}
