package io.windlass.edge.http.batch;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.json.JsonValues;
import io.windlass.edge.request.BatchContext;
import io.windlass.edge.request.BatchItem;
import io.windlass.kernel.partition.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A batch that holds each item as a separate request object. */
final class RecordBatch implements ReadBatch {
    private static final int USUAL_ITEMS = 1_024;

    private final BatchEndpoint<?> endpoint;
    private final BatchContext context;
    private final List<BatchItem> items = new ArrayList<>(USUAL_ITEMS);
    private List<Reply> replies = List.of();

    RecordBatch(BatchEndpoint<?> endpoint, BatchContext context) {
        this.endpoint = endpoint;
        this.context = context;
    }

    @Override
    public void add(JsonValues in) throws IOException {
        items.add(endpoint.reader().item().item(context, in));
    }

    @Override
    public void add(BatchItem item) {
        items.add(item);
    }

    @Override
    public int count() {
        return items.size();
    }

    @Override
    public void call(Runnable onDone) {
        endpoint.call(items, all -> {
            replies = all;
            onDone.run();
        });
    }

    @Override
    public String position() {
        return HighestPositions.of(replies);
    }

    @Override
    public Buffer results() {
        return endpoint.results().json(items, replies);
    }

    @Override
    public Buffer lines() {
        return endpoint.results().lines(items, replies);
    }
}
