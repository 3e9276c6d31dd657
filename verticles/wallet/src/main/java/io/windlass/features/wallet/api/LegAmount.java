package io.windlass.features.wallet.api;

import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.NameHolder;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import java.util.List;
import java.util.Map;

/** The amount that goes back from one leg of a group. */
record LegAmount(long leg, String amount) implements NameHolder {
    static final Field<List<LegAmount>> FIELD = Field.nullable("legs", new Legs(), "[{\"leg\":0,\"amount\":\"5.00\"}]");

    @Override
    public List<String> names() {
        return List.of();
    }

    /** Takes null for a missing list, or generated Java clients would send an empty one unasked. */
    private static final class Legs implements FieldType<List<LegAmount>> {
        @Override
        public Read<List<LegAmount>> read(String name, Object raw) {
            return List.of().equals(raw)
                    ? Read.bad(INVALID_FIELD, name, "legs is empty: leave it out to reverse everything, or name a leg")
                    : FieldTypes.list(new Item(), LegsType.LEGS_MAX).read(name, raw);
        }

        @Override
        public Document schema() {
            return out -> {
                out.texts("type", List.of("array", "null"));
                out.number("minItems", 1);
                out.number("maxItems", LegsType.LEGS_MAX);
                out.object("items", new Item().schema());
            };
        }
    }

    private static final class Item implements FieldType<LegAmount> {
        private static final List<Field<?>> FIELDS =
                List.of(Field.body("leg", WalletFields.LEG.type(), "0"), WalletFields.AMOUNT);

        @Override
        public Read<LegAmount> read(String name, Object raw) {
            return raw instanceof Map<?, ?> item
                    ? LegsType.members("a leg", FIELDS, item)
                            .then(values ->
                                    Read.good(new LegAmount((Long) values.get("leg"), (String) values.get("amount"))))
                    : Read.bad(INVALID_FIELD, name, "each of " + name + " must be an object");
        }

        @Override
        public Document schema() {
            return LegsType.schema("reversed_leg", FIELDS, Map.of());
        }
    }
}
