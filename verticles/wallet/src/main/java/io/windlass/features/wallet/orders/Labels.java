package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Metadata for other features: strings by name, with the limits of the wallet's metadata. */
public record Labels(Metadata metadata) implements Document {
    public static final Labels NONE = new Labels(Metadata.NONE);

    /** The labels of names and values in turn; empty values are left out. */
    public static Labels of(String... namesAndValues) {
        return NONE.with(namesAndValues);
    }

    /** A copy with further names and values in turn; empty values are left out. */
    public Labels with(String... namesAndValues) {
        SortedMap<String, String> texts = new TreeMap<>(metadata.texts());
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (!namesAndValues[i + 1].isEmpty()) {
                texts.put(namesAndValues[i], namesAndValues[i + 1]);
            }
        }
        return new Labels(new Metadata(texts));
    }

    /** The values by name, in the order of the names. */
    public Map<String, String> texts() {
        return metadata.texts();
    }

    @Override
    public void write(DocumentWriter out) {
        texts().forEach(out::text);
    }

    public void write(Sink sink) {
        metadata.write(sink);
    }

    public static Labels read(Source source) {
        return new Labels(Metadata.read(source));
    }

    /** The field type of labels. */
    public static final class LabelsType implements FieldType<Labels> {
        @Override
        public Read<Labels> read(String name, Object raw) {
            return WalletFields.METADATA.type().read(name, raw).then(read -> Read.good(new Labels(read)));
        }

        @Override
        public Document schema() {
            return WalletFields.METADATA.type().schema();
        }
    }
}
