package io.windlass.perf.bench.load;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.ObjLongConsumer;

/** Sends several transfers per request, as one JSON array. */
public final class BatchScript implements Script {
    static final String PATH = "/v1/transfers/batch";

    private static final String ITEM_STATUS = "\"http_status\":";
    private static final int STATUS_DIGITS = 3;

    private final ObjLongConsumer<ByteBuffer> transfers;
    private final int batch;
    private final long count;
    private final ByteBuffer body;
    private long next;

    /** Creates a script of {@code count} transfers, {@code batch} per request. */
    public BatchScript(ObjLongConsumer<ByteBuffer> transfers, int batch, long count) {
        this.transfers = transfers;
        this.batch = batch;
        this.count = count;
        this.body = ByteBuffer.allocate(batch * JsonTransfers.BYTES_MAX);
    }

    @Override
    public boolean hasNext() {
        return next < count;
    }

    @Override
    public Buffer next() {
        body.clear().put(Http.ascii("{\"transfers\":["));
        for (int i = 0; i < batch && hasNext(); i++) {
            transfers.accept(i == 0 ? body : body.put((byte) ','), next++);
        }
        body.put(Http.ascii("]}"));
        return Http.request("POST", PATH, body.array(), body.position());
    }

    @Override
    public void answered(int status, byte[] bytes, int from, int to, Tally tally) {
        if (status != 200) {
            tally.fail(batch);
            return;
        }
        String results = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
        int at = results.indexOf(ITEM_STATUS);
        while (at >= 0) {
            at += ITEM_STATUS.length();
            tally.count(Integer.parseInt(results, at, at + STATUS_DIGITS, 10));
            at = results.indexOf(ITEM_STATUS, at);
        }
    }
}
