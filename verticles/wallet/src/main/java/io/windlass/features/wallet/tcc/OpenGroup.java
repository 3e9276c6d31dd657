package io.windlass.features.wallet.tcc;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCodes;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The coordinator's state of an unfinished group.
 *
 * @param begunAt the sequence of its first event
 * @param group the request
 * @param steps the steps taken so far
 * @param waiting the number of outstanding replies
 * @param isConfirmed whether all tries succeeded, which commits the group
 * @param failure the first failed leg
 * @param balance the posted balance of the first source account after the commit
 */
public record OpenGroup(
        Id id,
        long begunAt,
        GroupTransfer group,
        List<Step> steps,
        int waiting,
        boolean isConfirmed,
        Optional<FailedLeg> failure,
        long balance) {
    public static final RecordTable<Id, OpenGroup> ROWS = RecordTable.of("open-groups", Id.class, OpenGroup.class);

    /**
     * Identifies a group.
     *
     * @param account the name hash of its first source account
     * @param group its id
     */
    public record Id(Id128 account, Id128 group) {
        /** The id of a group whose first leg is {@code first}. */
        public static Id of(Transfer first) {
            return new Id(first.from().name(), first.id().value());
        }
    }

    /** The kinds of step. */
    public enum Kind implements StoredCode {
        /** Money was reserved. */
        TRIED(1),
        /** Nothing was reserved. */
        REFUSED(2),
        /** The reserved money has moved. */
        CONFIRMED(3),
        /** The reserved money is released. */
        CANCELLED(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    /**
     * A step of one partition.
     *
     * @param partition its number
     * @param sequence the sequence of its event in that partition
     * @param timeNanos the time of that event
     */
    public record Step(Kind kind, int partition, long sequence, long timeNanos) {
        private static final StoredCodes<Kind> KINDS = StoredCodes.of(Kind.class);

        public static Step of(Kind kind, Moment moment) {
            return new Step(kind, moment.partition(), moment.sequence(), moment.timeNanos());
        }

        void write(Sink sink) {
            sink.u8(kind.code()).u32(partition).u64(sequence).u64(timeNanos);
        }

        static Step read(Source source) {
            return new Step(KINDS.get(source.u8()), source.u32(), source.u64(), source.u64());
        }

        public Moment moment() {
            return new Moment(partition, sequence, timeNanos);
        }
    }

    public static OpenGroup of(GroupTransfer group, Moment moment) {
        Id id = OpenGroup.Id.of(group.first());
        List<Step> steps = List.of(Step.of(Kind.TRIED, moment));
        int others = group.others().size();
        return new OpenGroup(id, moment.sequence(), group, steps, others, false, Optional.empty(), 0);
    }

    /** Returns a copy with a participant's reply recorded. */
    public OpenGroup heard(HearBranch answer) {
        boolean isFirst = answer.failure()
                .filter(no -> failure.isEmpty() || no.leg() < failure.get().leg())
                .isPresent();
        Optional<FailedLeg> first = isFirst ? answer.failure() : failure;
        return new OpenGroup(id, begunAt, group, with(answer.step()), waiting - 1, isConfirmed, first, balance);
    }

    /** Whether all tries are answered and the coordinator must now confirm or cancel. */
    boolean isToDecide() {
        return waiting == 0 && !isConfirmed;
    }

    /** Returns a copy in the confirm phase. */
    public OpenGroup confirmed(long newBalance, Moment moment) {
        return new OpenGroup(
                id,
                begunAt,
                group,
                with(Step.of(Kind.CONFIRMED, moment)),
                group.others().size(),
                true,
                failure,
                newBalance);
    }

    /**
     * The participants yet to reply in this phase. The first step of a phase is the coordinator's.
     */
    List<Integer> awaited() {
        List<Integer> answered = steps.stream()
                .filter(step -> (step.kind == Kind.CONFIRMED) == isConfirmed)
                .skip(1)
                .map(Step::partition)
                .toList();
        return group.others().stream()
                .filter(other -> !answered.contains(other))
                .toList();
    }

    /** The partitions that have reserved something. */
    List<Integer> tried() {
        return steps.stream()
                .skip(1)
                .filter(step -> step.kind == Kind.TRIED)
                .map(Step::partition)
                .toList();
    }

    private List<Step> with(Step step) {
        List<Step> more = new ArrayList<>(steps);
        more.add(step);
        return List.copyOf(more);
    }
}
