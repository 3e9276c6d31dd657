package io.windlass.edge.http.socket;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.http.endpoint.EventFollower;
import io.windlass.edge.http.endpoint.ListedRows;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;
import io.windlass.edge.stream.PushedStream;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.partition.Reply;
import java.nio.charset.StandardCharsets;

/** Sends the events of one subscription as messages. Used on the connection's event loop. */
final class SubscriptionOutput implements EventFollower.Output {
    private final String id;
    private final Runnable onFailure;
    private final Subscriptions.Outlet outlet;

    /** The start of each message, up to the members of the row. */
    private final byte[] head;

    /** Whether the client has asked for messages about its position. */
    private final boolean wantsProgress;

    private boolean hasCaughtUp;

    SubscriptionOutput(String id, Subscriptions.Outlet outlet, boolean wantsProgress, Runnable onFailure) {
        this.onFailure = onFailure;
        this.id = id;
        this.outlet = outlet;
        this.wantsProgress = wantsProgress;
        this.head = head("event");
    }

    private byte[] head(String op) {
        byte[] start = JsonWriter.write(out -> {
                    out.text("op", op);
                    out.text("id", id);
                })
                .getBytes();
        start[start.length - 1] = ',';
        return start;
    }

    @Override
    public PushedStream.Framing framing() {
        return PushedStream.Framing.MESSAGES;
    }

    @Override
    public void open(String cut, Reply reply) {
        tell("subscribed", member(cut));
    }

    @Override
    public void position(String cut) {
        position(member(cut));
        outlet.flush(() -> {});
    }

    private void position(byte[] member) {
        tell(hasCaughtUp ? "position" : "caught_up", member);
        hasCaughtUp = true;
    }

    private static byte[] member(String cut) {
        return ("\"cut\":\"" + cut + "\"}").getBytes(StandardCharsets.US_ASCII);
    }

    private void tell(String op, byte[] member) {
        if (wantsProgress) {
            outlet.send(head(op), member);
        }
    }

    @Override
    public void page(ListedRows page, Runnable then) {
        for (Document row : page.rows()) {
            var json = JsonWriter.write(row);
            outlet.send(head, json.getBytes(1, json.length()));
        }
        outlet.flush(then);
    }

    @Override
    public void rows(Sink rows, Runnable then) {
        Source source = new Source(rows.array());
        while (source.position() < rows.length()) {
            int length = source.u32();
            if (length < 0) {
                position(source.raw(~length));
            } else {
                outlet.send(head, source.raw(length));
            }
        }
        outlet.flush(then);
    }

    @Override
    public void fail(Problem problem) {
        onFailure.run();
        outlet.send(StreamAnswer.reply(id, problem));
    }
}
