package io.windlass.edge.kafkawire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.windlass.base.check.Invariant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.BaseRecords;
import org.apache.kafka.common.record.RecordsSend;
import org.apache.kafka.common.requests.ResponseHeader;

/** Encodes a response as a list of buffers, in which record batches stand as they are. */
final class PiecedResponse extends ByteBufferAccessor {
    private final List<ByteBuffer> pieces = new ArrayList<>();
    private int listed;

    /** The record batches of one partition. */
    record Batches(List<ByteBuffer> pieces) implements BaseRecords {
        @Override
        public int sizeInBytes() {
            return pieces.stream().mapToInt(ByteBuffer::remaining).sum();
        }

        @Override
        public RecordsSend<? extends BaseRecords> toSend() {
            throw new Invariant("batches are written as pieces");
        }
    }

    private PiecedResponse(int bytes) {
        super(ByteBuffer.allocate(bytes));
    }

    static List<ByteBuffer> of(ResponseHeader head, ApiMessage response, short version) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        head.data().addSize(size, cache, head.headerVersion());
        response.addSize(size, cache, version);
        // Kafka's count of bytes that need no copy also has those of plain buffers, which only
        // fetches lack.
        PiecedResponse out = new PiecedResponse(
                response.apiKey() == ApiKeys.FETCH.id ? size.sizeExcludingZeroCopy() : size.totalSize());
        head.data().write(out, cache, head.headerVersion());
        response.write(out, cache, version);
        out.cut();
        return out.pieces;
    }

    /** Joins pieces of {@code count} bytes behind their length. Those on the heap are copied, mapped ones are not. */
    static ByteBuf frame(List<ByteBuffer> pieces, int count, ByteBufAllocator allocator) {
        int mapped = pieces.stream()
                .filter(ByteBuffer::isDirect)
                .mapToInt(ByteBuffer::remaining)
                .sum();
        ByteBuf copied = allocator.directBuffer(Integer.BYTES + count - mapped).writeInt(count);
        List<ByteBuf> parts = new ArrayList<>();
        for (ByteBuffer piece : pieces) {
            if (piece.isDirect()) {
                parts.add(copied.readRetainedSlice(copied.readableBytes()));
                parts.add(Unpooled.wrappedBuffer(piece));
            } else {
                copied.writeBytes(piece.array(), piece.arrayOffset() + piece.position(), piece.remaining());
            }
        }
        parts.add(copied);
        return mapped == 0
                ? copied
                : allocator.compositeDirectBuffer(parts.size()).addComponents(true, parts);
    }

    @Override
    public void writeRecords(BaseRecords records) {
        cut();
        pieces.addAll(((Batches) records).pieces);
    }

    private void cut() {
        pieces.add(buffer().slice(listed, buffer().position() - listed));
        listed = buffer().position();
    }
}
