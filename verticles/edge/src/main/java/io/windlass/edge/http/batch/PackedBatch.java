package io.windlass.edge.http.batch;

import io.vertx.core.buffer.Buffer;
import io.windlass.edge.json.JsonScanner;
import io.windlass.edge.json.JsonValues;
import io.windlass.edge.request.BatchItem;
import io.windlass.edge.request.ItemPacker;
import io.windlass.edge.request.KeyUse;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.KeyClaims;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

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
    public boolean carry(KeyClaim claim) {
        Optional<KeyClaims> claims = items.packed().claims();
        claims.ifPresent(all -> IntStream.range(0, count()).forEach(index -> all.set(index, claim)));
        return claims.isPresent();
    }

    @Override
    public boolean isLast() {
        List<Optional<Answer>> answers =
                IntStream.range(0, count()).mapToObj(items.outcomes()::answer).toList();
        return !answers.contains(Optional.of(KeyClaim.ALONE))
                && answers.stream().anyMatch(answer -> answer.isEmpty() || KeyUse.isLast(answer.get()));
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
