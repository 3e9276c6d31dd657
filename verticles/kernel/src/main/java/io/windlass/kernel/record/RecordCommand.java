package io.windlass.kernel.record;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.rule.Command;
import java.util.OptionalInt;

/**
 * A command that is a record with a {@link Message} number: its components are its layout.
 *
 * @param <S> the state of the feature
 */
public interface RecordCommand<S> extends Command<S> {
    @Override
    default int type() {
        return MessageTypes.number(getClass());
    }

    @Override
    default void write(Sink sink) {
        RecordKind.of(getClass()).write(this, sink);
    }

    @Override
    default OptionalInt chargedTenant() {
        return Tenants.of(this);
    }
}
