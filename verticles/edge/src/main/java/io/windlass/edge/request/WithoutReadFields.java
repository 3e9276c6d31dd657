package io.windlass.edge.request;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.partition.Reply;
import java.util.List;

/**
 * A view of a document that hides the fields that need the scope {@code read}.
 *
 * @param document the complete document
 */
public record WithoutReadFields(Document document) implements Document {

    /** Returns {@code reply} without the fields that need the scope {@code read}. */
    public static Reply of(Reply reply) {
        return reply.answer() instanceof Answer.Accepted accepted
                ? new Reply(
                        new Answer.Accepted(accepted.success(), new WithoutReadFields(accepted.document())),
                        reply.positions(),
                        reply.replayed())
                : reply;
    }

    @Override
    public void write(DocumentWriter out) {
        document.write(new Writer(out));
    }

    private record Writer(DocumentWriter out) implements ForwardingWriter {

        @Override
        public void textForReaders(String name, String value) {}

        @Override
        public void object(String name, Document value) {
            out.object(name, new WithoutReadFields(value));
        }

        @Override
        public void list(String name, List<? extends Document> values) {
            out.list(name, values.stream().map(WithoutReadFields::new).toList());
        }
    }
}
