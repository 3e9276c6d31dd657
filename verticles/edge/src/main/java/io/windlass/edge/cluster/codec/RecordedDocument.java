package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Replays a document serialized by {@link DocumentRecorder}.
 *
 * @param members the serialized members; never modified
 */
record RecordedDocument(byte[] members) implements Document {
    /** Reads a document as a whole. */
    static RecordedDocument read(Source source) {
        return new RecordedDocument(source.raw(source.u32()));
    }

    /** Reads a string with a u32 length prefix. */
    static String words(Source source) {
        return new String(source.raw(source.u32()), StandardCharsets.UTF_8);
    }

    @Override
    public void write(DocumentWriter out) {
        Source source = new Source(members);
        while (source.remaining() > 0) {
            MemberKind kind = MemberKind.of(source.u8());
            String name = words(source);
            switch (kind) {
                case TEXT -> out.text(name, words(source));
                case TEXT_FOR_READERS -> out.textForReaders(name, words(source));
                case NUMBER -> out.number(name, source.u64());
                case DECIMAL -> out.decimal(name, source.u64(), source.u8());
                case DECIMALS -> decimals(name, source, out);
                case FLAG -> out.flag(name, source.u8() != 0);
                case ABSENT -> out.absent(name);
                case OBJECT -> out.object(name, read(source));
                case LIST -> out.list(name, documents(source));
                case TEXTS -> out.texts(name, texts(source));
            }
        }
    }

    private static void decimals(String name, Source source, DocumentWriter out) {
        int count = source.u32();
        int places = source.u8();
        List<Long> units = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            units.add(source.u64());
        }
        out.decimals(name, units, places);
    }

    private static List<Document> documents(Source source) {
        int count = source.u32();
        List<Document> documents = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            documents.add(read(source));
        }
        return documents;
    }

    private static List<String> texts(Source source) {
        int count = source.u32();
        List<String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            texts.add(words(source));
        }
        return texts;
    }
}
