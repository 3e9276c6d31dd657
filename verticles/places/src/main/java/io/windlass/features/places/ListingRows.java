package io.windlass.features.places;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowReader;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.Rows;
import io.windlass.kernel.table.TableSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Reads committed businesses by the numbers of their rows, without reflection and without hashing their ids. */
final class ListingRows {
    private final Rows<long[]> businesses;
    private final Rows<long[]> profiles;
    private final LongFunction<byte[]> texts;

    ListingRows(TableSource source) {
        this.businesses = source.rows(Business.ROWS);
        this.profiles = source.rows(Profile.ROWS);
        this.texts = source.bytes()::get;
    }

    /** Follows the components of {@link Business}. Its profile has the same key. */
    Listing at(int row) {
        long[] words = new long[Business.ROWS.words()];
        for (int i = 0; i < words.length; i++) {
            words[i] = businesses.wordAt(row, i);
        }
        RowReader in = new RowReader(words, texts);
        Business.Id id = id(in);
        Business.Details details = new Business.Details(
                text(in),
                optional(in),
                in.bits(Long.SIZE),
                in.bits(Long.SIZE),
                optional(in),
                optional(in),
                optional(in));
        Optional<long[]> profile =
                profiles.count() == 0 ? Optional.empty() : profiles.find(Key.of(new Id128(words[0], words[1])));
        return new Listing(
                new Business(id, details, in.bits(Long.SIZE), in.bits(Long.SIZE)),
                profile.isEmpty() ? Profile.NONE : profile(new RowReader(profile.get(), texts)));
    }

    private static Business.Id id(RowReader in) {
        in.skip(Long.SIZE);
        in.skip(Long.SIZE);
        return new Business.Id((int) in.bits(Integer.SIZE), text(in));
    }

    private static Profile profile(RowReader in) {
        id(in);
        return new Profile(
                list(in, Source::text),
                optional(in),
                optional(in),
                list(in, item -> new Metadata.Entry(item.text(), item.text())).map(Metadata::new));
    }

    private static <T> Optional<List<T>> list(RowReader in, Function<Source, T> item) {
        boolean isThere = in.bits(Byte.SIZE) != 0;
        Source items = new Source(in.text());
        return isThere
                ? Optional.of(items.remaining() == 0 ? List.of() : items.list(items.u32(), item))
                : Optional.empty();
    }

    private static Optional<String> optional(RowReader in) {
        if (in.bits(Byte.SIZE) != 0) {
            return Optional.of(text(in));
        }
        in.skipText();
        return Optional.empty();
    }

    private static String text(RowReader in) {
        return new String(in.text(), StandardCharsets.UTF_8);
    }
}
