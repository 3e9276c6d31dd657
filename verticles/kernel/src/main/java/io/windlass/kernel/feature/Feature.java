package io.windlass.kernel.feature;

import io.windlass.base.wire.Source;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.NeededEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.signal.Signals;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A system built on the kernel: declares everything that partitions and protocol edges need to run
 * it.
 *
 * @param <S> the state of one partition
 */
public interface Feature<S> extends FeatureApi<S>, BatchPlans<S> {
    /** The partition group it lives in, for example {@code money}. */
    String group();

    /** Its rank when disk or memory run out. */
    default Priority priority() {
        return Priority.NORMAL;
    }

    /** Its tables. */
    List<RowType<?>> tables();

    /**
     * The rules that divide its rows in a split. A group with a table that has no rule does not split.
     */
    default Division<S> division() {
        return new Division<>();
    }

    /** Creates the feature's state on top of the tables of {@code source}. */
    S state(TableSource source);

    /** The state of the decided rows, for rules that need the views of the {@code committed} ones. */
    default S decidedState(TableSource source, S committed) {
        return state(source);
    }

    /** Its commands. */
    List<MessageType<Command<S>>> commands();

    /** Its events, every version that was ever written. */
    List<MessageType<Event<S>>> events();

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

    /** The oldest {@link io.windlass.kernel.format format} that has any of its events. */
    default int firstFormat() {
        return events().stream().mapToInt(MessageType::format).min().orElse(1);
    }

    /**
     * Prefetches the rows that an event will change. Replay calls it for several events before
     * applying them, so that cache misses overlap; rows that those events add do not exist yet. The
     * result has no meaning.
     *
     * @param type the event's type and version
     * @param body the encoded event, which need not be read to its end
     * @param behind false in the first pass, for the rows that the body names; true in the second,
     *     for the rows that those rows reference
     */
    default long touch(MessageType<Event<S>> type, Source body, S committed, boolean behind) {
        return 0;
    }

    /**
     * A fast path for replay: applies an event like {@link Event#evolve}, but without allocating
     * it. Returns false, having changed nothing, to fall back to the normal path. Worth
     * implementing for the event type that dominates a log.
     *
     * @param type the event's type and version
     * @param body the encoded event, which need not be read to its end
     */
    default boolean replay(MessageType<Event<S>> type, Source body, S committed, Moment moment) {
        return false;
    }

    /** The {@link Event#shownType} of an encoded event, whose body need not be read to its end. */
    default int shownType(MessageType<Event<S>> type, Source body) {
        return type.number();
    }

    /** Whether its events may be exported, see {@link Event#notices}. */
    default boolean isExported() {
        return false;
    }

    /** The names of its business events, see {@link Event#businessEvents}. */
    default List<String> businessEvents() {
        return List.of();
    }

    /**
     * The commands that initialize a partition, given its committed state; often none. One that a restore can bring
     * about must be a {@linkplain Command#isContinuation continuation}, since the partition may be paused.
     */
    default List<Command<S>> genesis(S committed) {
        return List.of();
    }

    /**
     * The commands that are due. The leader asks when it takes over, after a commit has changed a table of the
     * feature's state, at its {@link Deadlines}, and as long as the answer is not empty. So a command may be submitted
     * again before it has committed, and must detect that.
     */
    default List<Command<S>> due(S committed, Deadlines deadlines) {
        return List.of();
    }

    /** The commands that drop idle rows of tenants that are short of memory. Asked like {@link #due} while any is. */
    default List<Command<S>> evictions(S committed, Deadlines deadlines, IntPredicate isShort) {
        return List.of();
    }

    /**
     * The due commands that depend on old events. Asked like {@link #due}; each maker runs on a
     * worker, where it reads the log and makes its command.
     */
    default List<LoggedEvents.Maker<S>> dueFromLog(S committed, Deadlines deadlines) {
        return List.of();
    }

    /**
     * A long job that is due. Asked like {@link #due} while the feature runs none in the
     * partition.
     */
    default Optional<LogJob<S>> dueJob(S committed, Deadlines deadlines) {
        return Optional.empty();
    }

    /** The pending {@link Errand commands for other partitions}, of format 3 only. Asked like {@link #due}. */
    default List<Errand<S>> errands(S committed) {
        return List.of();
    }

    /**
     * The outbound requests that are due, see {@link io.windlass.kernel.effect}. Asked like {@link #due}, up to
     * twenty times a second, so a hundred per call are enough.
     */
    default List<Effect<S>> effects(S committed, Deadlines deadlines) {
        return List.of();
    }

    /**
     * Finds the events that the feature still reads with {@link LoggedEvents#readOn}. In a
     * partition whose log is trimmed, they stay and all others go, regardless of age. Empty if
     * events expire by age. At most one feature of a partition has it.
     */
    default Optional<NeededEvents.Finder<S>> neededEvents() {
        return Optional.empty();
    }

    /** Its handlers for transient input that is not logged, if any. */
    default Optional<Signals<S>> signals() {
        return Optional.empty();
    }

    /**
     * The first final file whose sequence is greater than {@code after}; usually empty. Polled
     * after every frame.
     */
    default Optional<FinalFile> finalFile(S committed, long after) {
        return Optional.empty();
    }

    /** The version of the shared tables, which counts their changes; 0 if there are none. */
    default long sharedNumber(S committed) {
        return 0;
    }

    /**
     * An immutable copy of this partition's committed shared tables, which edges read without
     * asking a partition.
     */
    default SharedTable shared(S committed) {
        return () -> 0;
    }

    /** The commands that bring another partition's shared tables from {@code after} up to date. */
    default List<Command<S>> sharedChanges(S committed, long after) {
        return List.of();
    }

    /** The causes of its events in a group of these logs. Needed with {@link #errands}, and by plans that commit. */
    default Causes<S> causes(List<Causes.Log<S>> group) {
        return Causes.none();
    }

    /**
     * The feature for a cluster whose history may have gone back. One that counts its ids must not repeat the lost
     * ones.
     *
     * @param incarnation 0 in a cluster that was never restored, else a random number below 2^29 for each restore
     */
    default Feature<S> in(IntSupplier incarnation) {
        return this;
    }
}
