package io.windlass.kernel.answer;

/** The body of a command's answer, to which a plan has added members. It counts as replayed if that answer does. */
public record ExtendedDocument(Document first, Document more) implements Document {
    @Override
    public void write(DocumentWriter out) {
        first.write(out);
        more.write(out);
    }
}
