package io.windlass.edge.http.socket;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.edge.http.endpoint.EventFollower;
import io.windlass.edge.http.endpoint.ListedRows;
import io.windlass.edge.json.JsonWriter;
import io.windlass.edge.request.Problem;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.partition.Reply;

/** Sends the events of one subscription as messages. Used on the connection's event loop. */
final class SubscriptionOutput implements EventFollower.Output {
    private final String id;
    private final Runnable onFailure;
    private final Subscriptions.Outlet outlet;

    /** The start of each message, up to the members of the row. */
    private final byte[] head;

    SubscriptionOutput(String id, Subscriptions.Outlet outlet, Runnable onFailure) {
        this.onFailure = onFailure;
        this.id = id;
        this.outlet = outlet;
        this.head = JsonWriter.write(out -> {
                    out.text("op", "event");
                    out.text("id", id);
                })
                .getBytes();
        head[head.length - 1] = ',';
    }

    @Override
    public boolean isServerSent() {
        return false;
    }

    @Override
    public void page(ListedRows page, Reply reply, Runnable then) {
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
            outlet.send(head, source.raw(source.u32()));
        }
        outlet.flush(then);
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void fail(Problem problem) {
        onFailure.run();
        outlet.send(StreamAnswer.reply(id, problem));
    }
}
