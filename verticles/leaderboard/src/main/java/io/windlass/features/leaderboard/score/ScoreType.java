package io.windlass.features.leaderboard.score;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.math.BigDecimal;

/**
 * A score in a request or an answer: a {@code Long}, or a {@code BigDecimal} if it has a fraction. Its schema is that
 * of an integer with {@link #DECIMAL_EXTENSION}, because generated clients would otherwise change their types.
 */
public final class ScoreType implements FieldType<Number> {
    private final FieldType<Long> whole;

    public ScoreType() {
        this(Long.MIN_VALUE);
    }

    public ScoreType(long min) {
        this.whole = FieldTypes.whole(min, Long.MAX_VALUE);
    }

    @Override
    public Read<Number> read(String name, Object raw) {
        if (raw instanceof BigDecimal number && Units.decimalsOf(number).orElse(0) > 0) {
            return Read.good(number);
        }
        Read<Long> read = whole.read(name, raw);
        return read instanceof Read.Bad<Long> bad && raw instanceof BigDecimal
                ? Read.bad(INVALID_FIELD, name, bad.why().detail() + ", or have at most the leaderboard's decimals")
                : read.then(Read::good);
    }

    @Override
    public Document schema() {
        return out -> {
            whole.schema().write(out);
            out.flag(DECIMAL_EXTENSION, true);
        };
    }
}
