package io.windlass.edge.http.batch;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.json.JsonScanner;
import io.windlass.edge.json.JsonValues;
import io.windlass.edge.request.BatchItem;
import io.windlass.edge.request.ItemPacker;
import java.io.IOException;
import java.util.Optional;

/** A batch whose items are packed commands. */
record PackedBatch<S>(BatchEndpoint<S> endpoint, ItemPacker<S> items) implements ReadBatch {
    @Override
    public void add(JsonValues in) throws IOException {
        items.add(in);
    }

    @Override
    public void add(BatchItem item) {
        items.add(item);
    }

    @Override
    public boolean scan(JsonScanner in) {
        return items.scan(in);
    }

    @Override
    public int count() {
        return items.count();
    }

    @Override
    public void call(Runnable onDone) {
        endpoint.service().callPacked(endpoint.feature(), items.packed(), onDone);
    }

    @Override
    public String position() {
        return HighestPositions.of(items.outcomes());
    }

    @Override
    public Buffer results() {
        return endpoint.results().json(items);
    }

    @Override
    public boolean scanLine(byte[] line) {
        return items.scanWhole(line, Optional.empty());
    }

    @Override
    public Buffer lines() {
        return endpoint.results().lines(items);
    }
}
