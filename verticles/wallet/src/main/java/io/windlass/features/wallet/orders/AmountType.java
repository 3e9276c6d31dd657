package io.windlass.features.wallet.orders;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;

/** A decimal amount as text; the currency decides its minor units. */
public final class AmountType implements FieldType<String> {
    @Override
    public Read<String> read(String name, Object raw) {
        return Denomination.amounts().read(name, raw);
    }

    @Override
    public Document schema() {
        return Denomination.amounts().schema();
    }
}
