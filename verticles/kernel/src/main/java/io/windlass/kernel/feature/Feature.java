package io.windlass.kernel.feature;

import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.endpoint.AccessRules;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * A system built on the kernel: what partitions and edges need of every system. The {@linkplain
 * io.windlass.kernel.feature package} lists the optional interfaces.
 *
 * @param <S> the state of one partition
 */
public interface Feature<S> {
    /** Its name, lower case. */
    String name();

    /** The partition group it lives in, for example {@code money}. */
    String group();

    /** Its tables. */
    List<RowType<?>> tables();

    /** Creates the feature's state on top of the tables of {@code source}. */
    S state(TableSource source);

    /** Its commands. */
    List<MessageType<Command<S>>> commands();

    /** Its events, every version that was ever written. */
    List<MessageType<Event<S>>> events();

    /** Its endpoints, in the order they are documented. */
    List<Endpoint<S>> endpoints();

    /** All its refusal reasons, in order of precedence: edges document their codes. */
    default List<? extends Rejection> rejections() {
        return List.of();
    }

    /** The rules by which grants and end users reach its endpoints, pages and protocols. */
    default AccessRules access() {
        return AccessRules.of(name());
    }

    /** Its rank when the disk runs out. */
    default Priority priority() {
        return Priority.NORMAL;
    }

    /**
     * Decides one of its commands. An {@link ArchivingFeature} lets its archive do it.
     *
     * @throws io.windlass.kernel.table.RowNotFetchedException to be called again with further rows
     */
    default Outcome<S> decide(Command<S> command, S decided, Moment moment) {
        return command.decide(decided, moment);
    }

    /**
     * Runs a reader of its committed rows. An {@link ArchivingFeature} lets its archive do it.
     *
     * @throws io.windlass.kernel.table.RowNotFetchedException to be called again with further rows
     */
    default <T> T read(S committed, Supplier<T> reader) {
        return reader.get();
    }
}
