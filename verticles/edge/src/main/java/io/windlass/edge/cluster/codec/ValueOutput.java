package io.windlass.edge.cluster.codec;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.partition.Reply;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Writes one value of {@link ValueCodec}. */
final class ValueOutput {
    final Sink sink = new Sink(512);
    final DocumentRecorder documents = new DocumentRecorder(sink);
    private final Map<Class<?>, Integer> classes = new HashMap<>();

    private final NodeParts parts;
    private final ReplyCodec replies;

    ValueOutput(NodeParts parts, ReplyCodec replies) {
        this.parts = parts;
        this.replies = replies;
    }

    void value(Object value) {
        if (value == null) {
            sink.u8(ValueCodec.NULL);
            return;
        }
        Optional<String> part = parts.name(value);
        if (part.isPresent()) {
            sink.u8(ValueCodec.PART).text(part.get());
            return;
        }
        int index = ValueCodec.KIND_OF.get(value.getClass());
        if (index < 0) {
            throw new Invariant(value.getClass().getName() + " is not plain data");
        }
        sink.u8(ValueCodec.PART + 1 + index);
        ValueCodec.KINDS.get(index).write(this, value);
    }

    void bytes(byte[] bytes) {
        sink.u32(bytes.length).raw(bytes);
    }

    void buffer(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        bytes(bytes);
    }

    void all(Collection<?> values) {
        sink.u32(values.size());
        values.forEach(this::value);
    }

    void entries(Map<?, ?> map) {
        sink.u32(map.size());
        map.forEach((key, value) -> {
            value(key);
            value(value);
        });
    }

    void constant(Enum<?> constant) {
        type(constant.getDeclaringClass());
        sink.text(constant.name());
    }

    void answer(Answer answer) {
        replies.write(Reply.of(answer), sink);
    }

    void record(Record record) {
        type(record.getClass());
        RecordShape.of(record.getClass()).forEach(record, this::value);
    }

    private void type(Class<?> type) {
        Integer known = classes.putIfAbsent(type, classes.size());
        if (known == null) {
            sink.u16(classes.size() - 1).text(type.getName()).u32(ValueCodec.fingerprint(type));
        } else {
            sink.u16(known);
        }
    }
}
