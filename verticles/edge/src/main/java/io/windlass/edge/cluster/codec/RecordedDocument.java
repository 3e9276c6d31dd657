package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;

/**
 * Replays a document serialized by {@link DocumentRecorder}.
 *
 * @param members the serialized members; never modified
 */
record RecordedDocument(byte[] members) implements Document {
    /** Reads a document as a whole. */
    static RecordedDocument read(Source source) {
        return new RecordedDocument(source.longBlob());
    }

    @Override
    public void write(DocumentWriter out) {
        Source source = new Source(members);
        while (source.remaining() > 0) {
            MemberKind kind = MemberKind.CODES.get(source.u8());
            String name = source.longText();
            switch (kind) {
                case TEXT -> out.text(name, source.longText());
                case TEXT_FOR_READERS -> out.textForReaders(name, source.longText());
                case MEMBERS -> out.members(source.longText());
                case NUMBER -> out.number(name, source.u64());
                case DECIMAL -> out.decimal(name, source.u64(), source.u8());
                case DECIMALS -> decimals(name, source, out);
                case FLAG -> out.flag(name, source.u8() != 0);
                case ABSENT -> out.absent(name);
                case OBJECT -> out.object(name, read(source));
                case LIST -> out.list(name, source.list(source.u32(), RecordedDocument::read));
                case TEXTS -> out.texts(name, source.list(source.u32(), Source::longText));
            }
        }
    }

    private static void decimals(String name, Source source, DocumentWriter out) {
        int count = source.u32();
        int places = source.u8();
        out.decimals(name, source.list(count, Source::u64), places);
    }
}
