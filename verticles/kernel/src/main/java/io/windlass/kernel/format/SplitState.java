package io.windlass.kernel.format;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordCommand;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The part of a partition in a split of its group, see {@link io.windlass.kernel.split}. The lowest partition decides.
 *
 * <pre>
 * every partition   OPEN ----------------> PAUSED ---------------> OPEN     or its children begin
 * the lowest        OPEN --> REQUESTED --> PAUSED --> ABORTING --> OPEN
 *                                                 \-> DECIDED               its children begin
 * </pre>
 */
public final class SplitState {
    /** No attempt has this number, so the command only reads the stage. */
    public static final MarkSplit READ_STAGE = new MarkSplit(0, Stage.OPEN, 0);

    /** The member of a report with {@link Forks#wholeFrom}. A node of format 4 omits it. */
    public static final String WHOLE_FROM = "whole_from";

    /** The member that is 1 if the partition has a {@link MarkFresh}. */
    public static final String FRESH = "fresh";

    private static final String WHOLE = "whole";
    private static final String ATTEMPT = "attempt";
    private static final String STAGE = "stage";
    private static final String DRAINED = "drained";

    static final RecordTable<Integer, Progress> ROWS = RecordTable.of("split-progress", Integer.class, Progress.class);

    private static final int ONLY = 1;

    private final Records<Integer, Progress> progress;
    private final Forks forks;
    private final BooleanSupplier isByWholeIds;
    private Optional<Features> features = Optional.empty();

    /** The stages of one attempt, in their order. */
    public enum Stage implements StoredCode {
        /** The nodes hold new requests, and commands are still decided. */
        REQUESTED(1),
        PAUSED(2),
        DECIDED(3),
        /** Commands are decided again, and other partitions may still be paused. */
        ABORTING(4),
        OPEN(5);

        private final int code;

        Stage(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /** The committed rows of all features of the partition. */
    public interface Features {
        boolean areDrained();

        /** The reason why the rows cannot divide. */
        Optional<String> obstacle();

        /** Estimates the rows that a child would take. */
        long rowsOf(Fork fork);

        void divide(Fork fork);
    }

    /** The answer of a partition to {@link MarkSplit} and {@link InspectSplit}. */
    public record Report(long attempt, Stage stage, boolean isDrained, boolean isByWholeIds) {
        /** Reads an answer that is a success. */
        public static Report of(Answer answer) {
            return new Report(
                    AnswerNumbers.of(answer, ATTEMPT),
                    List.of(Stage.values()).get((int) AnswerNumbers.of(answer, STAGE)),
                    AnswerNumbers.of(answer, DRAINED) == 1,
                    AnswerNumbers.of(answer, WHOLE) == 1);
        }
    }

    /** {@code partitions} is the count after the split. */
    record Progress(int id, long attempt, Stage stage, int partitions) {}

    /** Moves an attempt on, or begins a later one. A late or repeated command changes nothing. */
    @Message(value = 0x0F05, format = 4)
    public record MarkSplit(long attempt, Stage stage, int partitions) implements RecordCommand<Formats>, FreesSpace {
        @Override
        public boolean isContinuation() {
            return true;
        }

        @Override
        public Outcome<Formats> decide(Formats state, Moment moment) {
            Progress now = state.split().now();
            boolean isNext = now.stage != Stage.DECIDED
                    && (attempt == now.attempt
                            ? stage.compareTo(now.stage) > 0
                            : attempt > now.attempt && stage != Stage.DECIDED);
            return isNext
                    ? Outcome.logged(new SplitMarked(this))
                    : Outcome.answered(state.split().answer());
        }
    }

    @Message(value = 0x0F85, format = 4)
    record SplitMarked(MarkSplit cause) implements RecordEvent<Formats> {
        @Override
        public void evolve(Formats state, Moment moment) {
            state.split().progress.put(new Progress(ONLY, cause.attempt, cause.stage, cause.partitions));
        }

        @Override
        public Answer answer(Formats state, Moment moment) {
            return state.split().answer();
        }
    }

    /** Like a repeated {@link MarkSplit}, and refuses if the rows cannot divide. */
    @Message(value = 0x0F06, format = 4)
    public record InspectSplit() implements RecordCommand<Formats>, FreesSpace {
        @Override
        public boolean isContinuation() {
            return true;
        }

        @Override
        public Outcome<Formats> decide(Formats state, Moment moment) {
            return Outcome.answered(state.split()
                    .features
                    .orElseThrow()
                    .obstacle()
                    .<Answer>map(why -> new Malformed(FieldType.INVALID_FIELD, "group", why))
                    .orElseGet(state.split()::answer));
        }
    }

    /** Estimates the rows of both children; {@code partitions} is the count after the split. */
    public record ChildRows(int partitions) implements Lookup<Formats, List<Long>> {
        @Override
        public Finding<Formats> ask(Formats state, Moment now, Consumer<List<Long>> found) {
            Features all = state.split().features.orElseThrow();
            return Lookup.done(
                    found,
                    Lineage.descendants(now.partition(), Lineage.generation(now.partition()) + 1)
                            .mapToObj(child -> all.rowsOf(
                                    Fork.of(child, partitions, now.sequence()).byWholeIds(state.split().forks)))
                            .toList());
        }
    }

    @Message(value = 0x0F07, format = 4)
    record Divide(int partition) implements RecordCommand<Formats> {
        @Override
        public Outcome<Formats> decide(Formats state, Moment moment) {
            return Outcome.logged(new Divided(this));
        }
    }

    /** The first event of a child. It has a frame of its own, and only ever changes committed rows. */
    @Message(value = 0x0F87, format = 4)
    record Divided(Divide cause) implements RecordEvent<Formats> {
        @Override
        public void evolve(Formats state, Moment moment) {
            SplitState split = state.split();
            Fork fork = Fork.of(cause.partition, split.now().partitions, moment.sequence() - 1);
            if (split.isByWholeIds.getAsBoolean()) {
                fork = fork.byWholeIds(split.forks);
            }
            split.forks.add(fork);
            split.progress.remove(ONLY);
            split.features.orElseThrow().divide(fork);
        }
    }

    SplitState(TableSource source, BooleanSupplier isByWholeIds) {
        this.isByWholeIds = isByWholeIds;
        this.progress = ROWS.in(source);
        this.forks = new Forks(source);
    }

    /** The event with which a child begins. */
    public static Event<Formats> divided(int partition) {
        return new Divided(new Divide(partition));
    }

    /** Call once, before any event. */
    public void attach(Features all) {
        features = Optional.of(all);
    }

    public Forks forks() {
        return forks;
    }

    public Stage stage() {
        return progress.count() == 0 ? Stage.OPEN : now().stage;
    }

    /** Whether only continuations are decided. */
    public boolean isPaused() {
        Stage stage = stage();
        return stage == Stage.PAUSED || stage == Stage.DECIDED;
    }

    private Progress now() {
        return progress.find(ONLY).orElse(new Progress(ONLY, 0, Stage.OPEN, 0));
    }

    private Answer answer() {
        Progress now = now();
        boolean isDrained = isPaused() && features.orElseThrow().areDrained();
        boolean isWhole = isByWholeIds.getAsBoolean();
        int wholeFrom = forks.wholeFrom();
        boolean isFresh = forks.start().isPresent();
        return Answer.done(out -> {
            out.number(ATTEMPT, now.attempt);
            out.number(STAGE, List.of(Stage.values()).indexOf(now.stage));
            out.number(DRAINED, isDrained ? 1 : 0);
            out.number(WHOLE, isWhole ? 1 : 0);
            out.number(WHOLE_FROM, wholeFrom);
            out.number(FRESH, isFresh ? 1 : 0);
        });
    }
}
