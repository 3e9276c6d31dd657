package io.windlass.edge.cluster.codec;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;

/**
 * Serializes a document so that {@link RecordedDocument} can replay it. Little-endian.
 *
 * <pre>
 *   document   length u32 | members
 *   member     kind u8 | name text | value
 *   value      TEXT text   NUMBER u64   FLAG u8   ABSENT nothing   OBJECT document
 *              LIST count u32, documents          TEXTS count u32, texts
 *              DECIMAL units u64, places u8       DECIMALS count u32, places u8, units u64 ...
 *   text       length u32 | UTF-8
 * </pre>
 *
 * @param sink the output
 */
record DocumentRecorder(Sink sink) implements DocumentWriter {
    /** Records a document as a whole. */
    void document(Document document) {
        int start = sink.length();
        sink.u32(0);
        document.write(this);
        sink.u32At(start, sink.length() - start - Integer.BYTES);
    }

    @Override
    public void text(String name, String value) {
        begin(MemberKind.TEXT, name).longText(value);
    }

    @Override
    public void textForReaders(String name, String value) {
        begin(MemberKind.TEXT_FOR_READERS, name).longText(value);
    }

    @Override
    public void number(String name, long value) {
        begin(MemberKind.NUMBER, name).u64(value);
    }

    @Override
    public void decimal(String name, long units, int places) {
        begin(MemberKind.DECIMAL, name).u64(units).u8(places);
    }

    @Override
    public void decimals(String name, List<Long> units, int places) {
        begin(MemberKind.DECIMALS, name).u32(units.size()).u8(places);
        units.forEach(sink::u64);
    }

    @Override
    public void flag(String name, boolean value) {
        begin(MemberKind.FLAG, name).u8(value ? 1 : 0);
    }

    @Override
    public void absent(String name) {
        begin(MemberKind.ABSENT, name);
    }

    @Override
    public void object(String name, Document value) {
        begin(MemberKind.OBJECT, name);
        document(value);
    }

    @Override
    public void list(String name, List<? extends Document> values) {
        begin(MemberKind.LIST, name).u32(values.size());
        values.forEach(this::document);
    }

    @Override
    public void texts(String name, List<String> values) {
        begin(MemberKind.TEXTS, name).u32(values.size());
        values.forEach(sink::longText);
    }

    @Override
    public void members(String json) {
        begin(MemberKind.MEMBERS, "").longText(json);
    }

    private Sink begin(MemberKind kind, String name) {
        return sink.u8(kind.code()).longText(name);
    }
}
